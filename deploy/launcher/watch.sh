# shellcheck shell=sh
# Kills a service that was stopped with SIGSTOP, so that its clients do not wait for it. It needs /proc.
#
# The kernel keeps accepting what clients send to a stopped process, so they wait for their request timeout (30 s in Kafka's clients), although another broker
# has long been elected. Killing the process closes its connections, and clients move to the next broker at once. The supervisor restarts the service.
# When a whole machine or process group is frozen, this watcher is frozen too, and kills nothing.

WATCH_INTERVAL_S=0.25
WATCH_CHECKS=5

# Run it in the background: it overwrites variables.
watch_for_a_stop() { # process id
  pid=$1 started='' checks=0
  while { read -r stat <"/proc/$pid/stat"; } 2>/dev/null; do
    # shellcheck disable=SC2086
    set -- ${stat##*) }
    # The start time shows whether the id was reused.
    [ "${started:=${20}}" = "${20}" ] || return 0
    case $1 in
      T) checks=$((checks + 1)) ;;
      Z | X) return 0 ;;
      *) checks=0 ;;
    esac
    if [ "$checks" -eq "$WATCH_CHECKS" ]; then
      echo "taffrail: killing process $pid, because it was stopped by a signal and its clients are waiting. Restart it. Set TAFFRAIL_WATCH=off to disable this check." >&2
      kill -9 "$pid"
      return 0
    fi
    # POSIX only requires whole seconds.
    sleep "$WATCH_INTERVAL_S" 2>/dev/null || sleep 1
  done
}
