# shellcheck shell=sh
# Pipelines that keep the exit status of their first command, which a POSIX shell discards.

# Fails if the command does, whatever it prints.
through() { # a function that reads the command's output and errors, the command…
  reader=$1
  shift
  { [ "$({ { "$@" 2>&1 3>&- 4>&- && echo passed >&4; } | "$reader" >&3 3>&- 4>&-; } 4>&1)" = passed ]; } 3>&1
}

# Runs two functions at once, and fails if either does. Unlike a background job, a part of a pipeline is ended by Ctrl-C.
together() { # two functions
  { { "$1" >&3 3>&- </dev/null && echo passed; } | {
    second_status=0
    "$2" 3>&- </dev/null || second_status=1
    [ "$(cat)" = passed ] && exit "$second_status"
  }; } 3>&1
}
