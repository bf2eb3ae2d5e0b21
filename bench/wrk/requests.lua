-- One small request of the kind JOB, for bench/requests and bench/regression. RUN is unique to each call of wrk.
local job, run, records, keys = os.getenv("JOB"), os.getenv("RUN"), tonumber(os.getenv("RECORDS")), tonumber(os.getenv("KEYS"))
local body = os.getenv("BODY")
local count, finished = 0, {}
local authorization = os.getenv("API_KEY") and "Bearer " .. os.getenv("API_KEY")
wrk.headers.Authorization = authorization
local json = { ["Content-Type"] = "application/json", Authorization = authorization }
local keyed = { ["Content-Type"] = "application/json", Authorization = authorization }
-- Otherwise every call would read the same records, which a cache could hold.
math.randomseed(os.time())

local requests = {
  post = function() return wrk.format("POST", "/topics/events/records", json, body) end,
  keyed = function()
    count = count + 1
    keyed["Idempotency-Key"] = run .. "-" .. count
    return wrk.format("POST", "/topics/events/records", keyed, body)
  end,
  put = function() return wrk.format("PUT", "/topics/settings/table/" .. math.random(keys), json, body) end,
  get = function() return wrk.format("GET", "/topics/settings/table/" .. math.random(keys)) end,
  offset = function() return wrk.format("GET", "/topics/jobs/partitions/0/records/" .. (math.random(records) - 1)) end,
  job = function()
    local receipt = table.remove(finished)
    return wrk.format("POST", "/topics/jobs/queues/" .. run .. "/receive?limit=1&wait=5s", json, receipt and '{"ack":["' .. receipt .. '"]}' or "{}")
  end,
}
request = requests[job]

-- wrk reads bodies only if this function exists. A response without a job must not count.
if job == "job" then
  function response(_, _, text)
    local receipt = text:match('"receipt":"([^"]+)","delivery_count"')
    if not receipt then error("the queue returned no job: " .. text) end
    table.insert(finished, receipt)
  end
end
dofile(os.getenv("WRK_SCRIPTS") .. "/report.lua")
