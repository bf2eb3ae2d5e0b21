# shellcheck shell=sh
# Finds a Java that Taffrail runs on, and exports JAVA_HOME. Sourced by the `taffrail` command and by the build and test scripts.

JAVA_NEEDED=25
java_seen=

# Prints the directories to search after JAVA_HOME and PATH, one per line.
java_directories() {
  printf '%s\n' /usr/lib/jvm/*25* /usr/lib/jvm/* /opt/java/* /opt/*jdk* /opt/*jre* "${HOME:-}"/.sdkman/candidates/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
}

# Follows symbolic links. `readlink -f` is not portable.
real_path() ( # file
  file=$1
  while [ -L "$file" ]; do
    link=$(readlink "$file")
    case $link in /*) file=$link ;; *) file=${file%/*}/$link ;; esac
  done
  echo "$(CDPATH='' cd -P -- "${file%/*}" && pwd -P)/${file##*/}"
)

# Prefers the `release` file: starting Java takes as long as a small command.
java_version() ( # Java directory
  line=$(grep '^JAVA_VERSION=' "$1/release" 2>/dev/null || "$1/bin/java" -version 2>&1 | grep ' version "' || true)
  line=${line#*\"}
  echo "${line%%\"*}"
)

# Exports the directory as JAVA_HOME if it is suitable, and otherwise records what it contains.
take_java() { # Java directory, java or javac
  [ -n "$1" ] && [ -x "$1/bin/java" ] || return 1
  java_found=$(java_version "$1")
  java_major=${java_found%%[!0-9]*}
  if [ "${java_major:-0}" -ge "$JAVA_NEEDED" ]; then
    if [ -x "$1/bin/$2" ]; then
      export JAVA_HOME="$1"
      return 0
    fi
    java_found="$java_found without a compiler"
  fi
  java_seen="$java_seen  found: Java ${java_found:-of an unknown version} in $(cd "$1" && pwd -P)
"
  return 1
}

locate_java() { # java, or javac for a JDK
  take_java "${JAVA_HOME:-}" "$1" && return 0
  if java_candidate=$(command -v java); then
    java_candidate=$(real_path "$java_candidate")
    # On macOS, /usr/bin/java is a stub that is not inside a JDK.
    [ "$java_candidate" != /usr/bin/java ] && take_java "${java_candidate%/bin/java}" "$1" && return 0
  fi
  while IFS= read -r java_candidate; do
    take_java "$java_candidate" "$1" && return 0
  done <<LIST
$(java_directories)
LIST
  # Version managers such as asdf, mise and jenv put a shim in PATH. This comes last, because it starts Java.
  java_candidate=$(java -XshowSettings:properties -version 2>&1 | grep '^ *java\.home = ' || true)
  take_java "${java_candidate#*= }" "$1"
}

find_java() { # java, or javac for a JDK
  locate_java "$1" && return 0
  explain_missing_java "$1" >&2
  return 1
}

explain_missing_java() ( # java or javac
  kind=jre what=Java
  if [ "$1" = javac ]; then kind=jdk what=JDK; fi
  echo "taffrail: $what $JAVA_NEEDED or newer is required, and was not found in JAVA_HOME, PATH, /usr/lib/jvm, /opt or ~/.sdkman"
  # One installation can have several names.
  printf '%s' "$java_seen" | sort -u
  echo "  Debian 13, Ubuntu 24.04 and newer: apt install openjdk-$JAVA_NEEDED-$kind-headless"
  echo "  Other systems: download it from https://adoptium.net and set JAVA_HOME to its directory"
)
