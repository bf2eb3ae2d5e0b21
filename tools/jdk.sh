# shellcheck shell=sh disable=SC2154
# Finds a JDK and exports JAVA_HOME. Sourced with `home` set to the root of the source tree.

# shellcheck source=deploy/launcher/java.sh
. "$home/deploy/launcher/java.sh"
find_java javac || exit 1
