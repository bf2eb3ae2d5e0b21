import "./design/tokens.css";
import "./design/base.css";
import { QueryCache, QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { RouterProvider } from "@tanstack/react-router";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { isPermanent, problemFrom, Refused, UNAUTHORIZED } from "./api/http";
import { router } from "./app/router";
import { LiveConnection } from "./live/connection";
import { browser, Feeds } from "./live/feeds";
import { FeedsContext } from "./live/useLive";
import { SESSION_KEY } from "./session/session";

const RETRIES_MAX = 2;

/** An expired session shows up as a 401 in the next response, and the page then reloads the session. */
function onError(error: Error): void {
  if (error instanceof Refused && error.problem.status === UNAUTHORIZED)
    void queries.invalidateQueries({ queryKey: SESSION_KEY });
}

const queries: QueryClient = new QueryClient({
  queryCache: new QueryCache({ onError }),

  defaultOptions: {
    queries: {
      // A rejected request is not retried, but one without a response is.
      retry: (failures, error) => failures < RETRIES_MAX && !isPermanent(problemFrom(error)),
      // A gateway on this machine is reachable while the browser is offline.
      networkMode: "always",
      refetchOnWindowFocus: false,
    },
  },
});
const feeds = new Feeds(new LiveConnection(browser()), queries);
feeds.connection.start();
window.addEventListener("online", () => feeds.connection.retryNow());

createRoot(document.getElementById("root")!).render(
  <StrictMode>
    <FeedsContext value={feeds}>
      <QueryClientProvider client={queries}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </FeedsContext>
  </StrictMode>,
);
