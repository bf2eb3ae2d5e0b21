import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";

// The gateway serves all of it below /ui/, and hashed names in /ui/assets/ for ever.
export default defineConfig({
  base: "/ui/",
  // Scripts and styles find each other wherever a proxy puts them; for the page itself the gateway sees to it.
  experimental: { renderBuiltUrl: (_file, { hostType }) => (hostType === "html" ? undefined : { relative: true }) },
  plugins: [react()],
  build: { target: "es2022", sourcemap: false, license: { fileName: "third-party-licenses.txt" }, assetsInlineLimit: 0, modulePreload: { polyfill: false }, rolldownOptions: { checks: { bundlerTimings: false } } },
  server: { proxy: { "^/(ui/v1|v3|topics|ws|subjects|schemas|config|mode|compatibility)": { target: "http://localhost:8080", ws: true } } },
  // One page for all test files: to set one up for each takes several times as long as the tests.
  test: { environment: "happy-dom", isolate: false, include: ["test/**/*.test.{ts,tsx}"], testTimeout: 30_000 },
});
