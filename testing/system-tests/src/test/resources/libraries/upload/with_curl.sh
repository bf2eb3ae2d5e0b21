curl -sS --fail-with-body -T - -X POST -H 'Content-Type: application/x-ndjson' -w '%{http_code}\n' "$1" < "$2"
