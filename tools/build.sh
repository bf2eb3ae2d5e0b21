# shellcheck shell=sh disable=SC2154
# Builds the source tree into target/dist. Sourced by ./taffrail.

# shellcheck source=tools/pipes.sh
. "$home/tools/pipes.sh"

# The list of the sources that were built. It appears when a build is complete, and has the time at which that build started.
built=$dist/.sources

is_for_another_platform() { [ "$(cat "$lib/platform" 2>/dev/null)" != "$(platform)" ]; }

# Deleting a source changes the time of its directory.
is_stale() {
  [ ! -f "$built" ] || is_for_another_platform ||
    [ -n "$(cd "$home" && find . \( -name target -o -name node_modules -o -name .git -o -name test -o -name dist \) -prune -o \
      \( -path '*/src/*' -o -path './web-ui/*' -o -path './docs/*' -o -path ./README.md -o -path ./CHANGELOG.md -o -name pom.xml \) \( -type f -o -path '*/src/main/*' \) -newer "$built" -print | head -n 1)" ]
}

sources() (
  cd "$home" && find . \( -name target -o -name node_modules -o -name .git \) -prune -o -path '*/src/main/*' -type f -print | LC_ALL=C sort
)

# Maven keeps the output of deleted sources, and a node would still load it.
forget_deleted_sources() {
  [ -d "$dist" ] || return 0
  if [ ! -f "$built" ] || [ -n "$(awk 'NR == FNR { kept[$0]; next } !($0 in kept)' "$home/target/build.sources" "$built")" ]; then
    (cd "$home" && find . -name node_modules -prune -o -type d \( -path '*/target/classes' -o -path '*/target/test-classes' -o -path '*/target/maven-status' \) -prune -exec rm -rf {} +)
  fi
}

this_platform() {
  case $(uname -m) in aarch64 | arm64) set -- arm64 ;; x86_64 | amd64) set -- amd64 ;; *) set -- "$(uname -m)" ;; esac
  case $(uname -s) in
    Darwin) echo "macos-$1" ;;
    *) if [ -e /etc/alpine-release ]; then echo "linux-$1-musl"; else echo "linux-$1"; fi ;;
  esac
}

# The platform whose native libraries are built in.
platform() { echo "${TAFFRAIL_PLATFORM:-$(this_platform)}"; }

# The parent POM selects the same classifiers for this machine when Maven is called directly.
platform_options() {
  case $(platform) in
    linux-amd64) set -- linux_amd64 linux x86_64 ;;
    linux-arm64 | linux-arm64-musl) set -- linux_arm64 linux aarch_64 ;;
    linux-amd64-musl) set -- linux_amd64_musl linux x86_64 ;;
    macos-amd64) set -- '' osx x86_64 ;;
    macos-arm64) set -- '' osx aarch_64 ;;
    *)
      echo "taffrail: unsupported platform $(platform). Set TAFFRAIL_PLATFORM to linux-amd64, linux-arm64, linux-amd64-musl, linux-arm64-musl, macos-amd64 or macos-arm64." >&2
      return 1 ;;
  esac
  echo "-Dduckdb.classifier=$1 -Dnetty.os=$2 -Dnetty.arch=$3"
}

# Waits for another build of this tree. A symbolic link is created atomically, together with its owner's process id.
lock_build() {
  mkdir -p "$home/target"
  lock=$home/target/build.lock reported='' failures=0
  until ln -s "$$" "$lock" 2>/dev/null; do
    if [ ! -w "$home/target" ]; then
      echo "taffrail: cannot build: $home/target is not writable" >&2
      exit 1
    fi
    if ! owner=$(readlink "$lock"); then
      # Either the owner has just released the lock, or the link cannot be created.
      failures=$((failures + 1))
      [ "$failures" -ge 10 ] || continue
      echo "taffrail: cannot create the symbolic link $lock. Check that its file system has free space and supports symbolic links." >&2
      exit 1
    fi
    if [ "$owner" != "$$" ] && kill -0 "$owner" 2>/dev/null; then
      [ -n "$reported" ] || echo "taffrail: waiting for the build of process $owner ($lock) …" >&2
      reported=1
      sleep 1
    else
      rm -f "$lock"
    fi
  done
  trap 'rm -f "$lock"' EXIT
}

show_progress() {
  while IFS= read -r line; do
    case $line in
      *'] Building '*' ['*/*']')
        module=${line#*] Building }
        echo "  [${line##*\[} ${module%% *}" ;;
    esac
  done
}

log_build() { tee "$log" | show_progress >&2; }

run_maven() ( # arguments
  cd "$home" || exit
  log=$home/target/build.log
  if ! through log_build mvn -Dstyle.color=never "$@" </dev/null; then
    grep -v -e 'INFO]' -e '^$' "$log" | tail -n 40 >&2
    echo "taffrail: the build failed. The full log is $log" >&2
    exit 1
  fi
)

collect() { # the list's name, a directory of jars
  (cd "$2" && LC_ALL=C ls) >"$lib/$1.jars"
  cp "$2"/*.jar "$lib"
}

# Kafka Connect loads a plugin from its own directory. Links add nothing to the size of a package.
link_connect_plugin() {
  mkdir -p "$lib/connect/taffrail"
  grep -vE '^(kafka-|slf4j-|connect-api-)' "$lib/connect.jars" | while IFS= read -r jar; do
    ln -sf "../../$jar" "$lib/connect/taffrail/$jar"
  done
}

compile() {
  options=$(platform_options)
  echo "taffrail: building for $(platform); the first build takes a few minutes …" >&2
  # Maven only adds to these directories, and would leave jars of other versions there.
  rm -rf "$home/standalone/target/lib" "$home/cli/target/lib" "$home/connect-plugin/target/lib"
  sources >"$home/target/build.sources"
  forget_deleted_sources
  # ./test selects all modules and their tests, so that it compiles only once.
  # shellcheck disable=SC2086
  run_maven -T 3 -DskipTests $options ${TAFFRAIL_BUILD_OPTIONS--Pquick -pl standalone,cli,connect-plugin -am} package
  rm -rf "$dist"
  mkdir -p "$lib"
  # One directory for all, because they share a third of the CLI's jars.
  collect node "$home/standalone/target/lib"
  collect cli "$home/cli/target/lib"
  collect connect "$home/connect-plugin/target/lib"
  platform >"$lib/platform"
  link_connect_plugin
  # Compose mounts these files into containers that run as other users.
  chmod -R a+rX "$home/deploy/observability" 2>/dev/null || true
  [ -n "${TAFFRAIL_BUILD_WITHOUT_CACHE:-}" ] || build_start_cache || true
  mv "$home/target/build.sources" "$built"
}

# ./test does this beside its first tests.
build_start_cache() {
  echo "  creating the startup cache" >&2
  make_start_cache "$start_cache" >"$dist/warm-up.log" 2>&1 </dev/null && return
  echo "taffrail: could not create the startup cache, so starts will be slower. See target/dist/warm-up.log" >&2
  return 1
}

build() { # a command that tells whether the build is still needed once this process has the lock
  require taffrail check_build_tools
  lock_build
  if "$@"; then compile; fi
  rm -f "$lock"
  trap - EXIT
}

# Kafka Connect has its own jars, which no node needs.
connect_lib=$home/target/connect/lib
build_connect() {
  if [ -d "$connect_lib" ] && [ -z "$(find "$home/deploy/connect/pom.xml" -newer "$connect_lib")" ]; then return; fi
  require taffrail check_build_tools
  echo "taffrail: downloading Kafka Connect …" >&2
  rm -rf "$connect_lib"
  mvn -q -f "$home/deploy/connect/pom.xml" package >&2
}
