-- One record in each POST, with one of 1,000 record keys.
wrk.method = "POST"
wrk.headers["Content-Type"] = "application/json"
local body = '{"orderId":12345,"customer":"customer-1","items":[1,2,3],"note":"a record of about a hundred bytes…"}'
local count = 0
function request()
  count = count + 1
  wrk.headers["Kafka-Key"] = "customer-" .. count % 1000
  return wrk.format(nil, nil, nil, body)
end
dofile(os.getenv("WRK_SCRIPTS") .. "/report.lua")
