curl -sS -d 1 "$1"
curl -sSN --http2 -H 'Accept: application/x-ndjson' "$1?from=earliest&limit=2"
