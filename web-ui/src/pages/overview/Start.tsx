import { Navigate } from "@tanstack/react-router";
import { mayOnCluster, useSession } from "../../session/session";
import { Overview } from "./Overview";

/** The overview requires permission to describe the cluster. Other users start at their topics. */
export function Start() {
  return mayOnCluster(useSession(), "DESCRIBE") ? <Overview /> : <Navigate to="/topics" replace />;
}
