# The pause is the input under test: it is longer than the gateway waits for a slow upload.
{ seq 20; sleep 5; seq -f '%0100g' 300000; } | curl -sS -T - -X POST -H 'Content-Type: application/x-ndjson' "$1"
