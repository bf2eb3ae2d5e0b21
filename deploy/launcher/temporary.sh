# shellcheck shell=sh
# Snappy, zstd, Netty and DuckDB unpack their native libraries into the JVM's temporary directory, and cannot load them from one that is mounted noexec.

# BusyBox's `test -x` ignores the mount's options, so this runs an empty file.
allows_programs() ( # directory
  probe=$(mktemp "$1/taffrail.XXXXXX") || exit
  trap 'rm -f "$probe"' EXIT
  chmod 700 "$probe" && "$probe"
) 2>/dev/null

# Prints a directory that replaces the JVM's temporary one. Fails if that one is usable, or if no other is.
other_temporary_directory() ( # the JVM's arguments
  set -f
  current=/tmp
  # shellcheck disable=SC2086
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} "$@"; do
    case $option in
      -Djava.io.tmpdir=*) current=${option#*=} ;;
      -cp) break ;;
    esac
  done
  if allows_programs "$current"; then exit 1; fi
  for directory in "${TMPDIR:-}" "${TAFFRAIL_CACHE:+$TAFFRAIL_CACHE/tmp}" "${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}/taffrail/tmp"; do
    case $directory in /*) ;; *) continue ;; esac
    if mkdir -p "$directory" 2>/dev/null && allows_programs "$directory"; then
      # A killed process leaves its libraries behind, and a running one no longer needs the files.
      [ "$directory" = "${TMPDIR:-}" ] || find "$directory" -name '*.so*' -type f -mmin +10 -exec rm -f {} + 2>/dev/null || true
      printf '%s\n' "$directory"
      exit
    fi
  done
  exit 1
)

exec_java() { # the JVM's arguments, with -cp after its other options
  if temporary=$(other_temporary_directory "$@"); then
    # The last value of a property applies.
    for argument; do
      shift
      if [ "$argument" = -cp ] && [ -n "$temporary" ]; then set -- "$@" "-Djava.io.tmpdir=$temporary" && temporary=; fi
      set -- "$@" "$argument"
    done
  fi
  exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" "$@"
}
