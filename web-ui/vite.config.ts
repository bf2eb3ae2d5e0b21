import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";

// The gateway serves everything under /ui/, and the hashed files in /ui/assets/ with unlimited caching.
export default defineConfig({
  base: "/ui/",
  // Scripts and styles use relative URLs, so they work under any proxy prefix. The gateway adjusts the URLs in the HTML
  // page.
  experimental: { renderBuiltUrl: (_file, { hostType }) => (hostType === "html" ? undefined : { relative: true }) },
  plugins: [react()],
  build: { target: "es2022", sourcemap: false, license: { fileName: "third-party-licenses.txt" }, assetsInlineLimit: 0, modulePreload: { polyfill: false }, rolldownOptions: { checks: { bundlerTimings: false } } },
  server: { proxy: { "^/(ui/v1|v3|topics|ws|subjects|schemas|config|mode|compatibility)": { target: "http://localhost:8080", ws: true } } },
  // All test files share one DOM, because creating one per file takes several times as long as the tests.
  test: { environment: "happy-dom", isolate: false, include: ["test/**/*.test.{ts,tsx}"], testTimeout: 30_000 },
});
