-- A produce request of Confluent's REST Proxy, version 2, with RECORDS records.
local record = '{"value":{"orderId":12345,"customer":"customer-1","items":[1,2,3],"note":"a record of about a hundred bytes…"}}'
wrk.method = "POST"
wrk.headers["Content-Type"] = "application/vnd.kafka.json.v2+json"
wrk.body = '{"records":[' .. record .. ("," .. record):rep(tonumber(os.getenv("RECORDS")) - 1) .. "]}"
dofile(os.getenv("WRK_SCRIPTS") .. "/report.lua")
