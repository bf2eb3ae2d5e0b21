# shellcheck shell=sh
# Makes the JVM decode arguments and file names as UTF-8.
#
# The JVM decodes them by the locale, and no property changes that. Cron, systemd and small images start programs in the C locale, in which every non-ASCII
# character becomes a question mark. A locale with another character set was set on purpose, and is kept.

# Prints the locale to switch to, if any.
utf8_locale() (
  now=$(locale charmap 2>/dev/null || true)
  case $now in '' | ANSI_X3.4-1968 | US-ASCII) ;; *) return 0 ;; esac
  for candidate in C.UTF-8 en_US.UTF-8 $(locale -a 2>/dev/null | grep -iE 'utf-?8' | head -n 1); do
    if [ -z "$now" ] || [ "$(LC_ALL=$candidate locale charmap 2>/dev/null)" = UTF-8 ]; then
      echo "$candidate"
      return 0
    fi
  done
)

wanted_locale=$(utf8_locale)
if [ -n "$wanted_locale" ]; then
  # LC_ALL overrides the other variables.
  if [ -n "${LC_ALL:-}" ]; then export LC_ALL="$wanted_locale"; else export LC_CTYPE="$wanted_locale"; fi
fi
