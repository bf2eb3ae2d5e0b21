-- The requests of keyed.lua as GitHub's deliveries. Their signature covers only the body, so it is computed once.
wrk.method = "POST"
wrk.headers["Content-Type"] = "application/json"
wrk.headers["X-GitHub-Event"] = "push"
wrk.headers["X-Hub-Signature-256"] = os.getenv("SIGNATURE")
local body = os.getenv("BODY")
function init()
  run = string.format("%d-%d", os.time(), math.random(1, 1e9))
  count = 0
end
function request()
  count = count + 1
  wrk.headers["X-GitHub-Delivery"] = run .. "-" .. count
  return wrk.format(nil, nil, nil, body)
end
dofile(os.getenv("WRK_SCRIPTS") .. "/report.lua")
