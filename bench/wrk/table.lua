-- Looks up random keys of a table whose keys are k1 to kKEYS.
local keys = tonumber(os.getenv("KEYS"))
function request() return wrk.format("GET", wrk.path .. "/k" .. math.random(keys)) end
dofile(os.getenv("WRK_SCRIPTS") .. "/report.lua")
