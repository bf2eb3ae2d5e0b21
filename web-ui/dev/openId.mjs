// Signs in to the dashboard through oidc-provider, which this script starts on loopback:
//   node dev/openId.mjs --url http://127.0.0.1:PORT --issuer http://localhost:PORT --secret SECRET
// The gateway uses that issuer and secret, the client id taffrail and the user claim preferred_username. The two host names
// differ so that the browser applies its rules for cross-site cookies.
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";
import { chromium } from "playwright-core";
import { check, DESKTOP, option } from "./scenarios.mjs";

const WAIT_MS = 30_000;
const [url, issuer] = [option("url"), option("issuer")];
const FORM =
  '<!doctype html><form method="post"><input name="account" aria-label="Account"><button>Continue</button></form>';
const NAMES = { "id-1": "carol" };

const provider = new Provider(issuer, {
  clients: [
    { client_id: "taffrail", client_secret: option("secret"), redirect_uris: [`${url}/ui/v1/session/code/provider`] },
  ],
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  cookies: { keys: [randomUUID()] },
  pkce: { required: () => true },
  claims: { openid: ["sub"], profile: ["preferred_username"], email: ["email"] },
  // The user name is in the ID token, and not in the UserInfo response.
  conformIdTokenClaims: false,
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: (use) => (use === "id_token" ? { sub, preferred_username: NAMES[sub] } : { sub }),
  }),
  // The built-in pages load a font from the internet.
  features: { devInteractions: { enabled: false } },
  renderError: (context, error) => void (context.body = error),
});

/** The provider's login form. It accepts any account, and grants the requested scopes. */
async function interact(request, response) {
  if (request.method === "GET") return response.writeHead(200, { "Content-Type": "text/html" }).end(FORM);
  const accountId = new URLSearchParams(await text(request)).get("account");
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  return provider.interactionFinished(request, response, {
    login: { accountId },
    consent: { grantId: await grant.save() },
  });
}

const callback = provider.callback();
const server = createServer((request, response) =>
  (request.url.startsWith("/interaction/") ? interact : callback)(request, response),
);
await once(server.listen(Number(new URL(issuer).port), "127.0.0.1"), "listening");
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});

async function signIn(account) {
  const page = await browser.newPage({ viewport: DESKTOP });
  page.setDefaultTimeout(WAIT_MS);
  await page.goto(`${url}/ui/`);
  await page.getByRole("link", { name: "Sign in with your organization" }).click();
  await page.getByLabel("Account").fill(account);
  await page.getByRole("button", { name: "Continue" }).click();
  return page;
}

try {
  const page = await signIn("id-1");
  await page.getByRole("navigation", { name: "Pages" }).getByRole("link", { name: "carol" }).click();
  await page.getByText("Signed in as carol").waitFor();
  await page.getByText("No API keys").waitFor();
  console.log("✓ the user is named by a claim of the ID token");

  const rejected = await signIn("id-without-name");
  await rejected.getByRole("alert").waitFor();
  await rejected.getByRole("heading", { name: "Sign in to Taffrail" }).waitFor();
  const status = await rejected.evaluate(async () => (await fetch("/topics")).status);
  check(status === 401, `a request after the rejected login returned ${status}`);
  console.log("✓ an account without that claim is rejected");
} finally {
  await browser.close();
  server.close().closeAllConnections();
}
