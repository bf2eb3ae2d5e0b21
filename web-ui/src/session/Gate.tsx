import { useEffect } from "react";
import { Shell } from "../app/Shell";
import { SignIn } from "./SignIn";
import { ANONYMOUS, returnToRememberedAddress, signInWord, useSession } from "./session";

/** Shows the dashboard to authorized users, and the sign-in form to others. */
export function Gate() {
  const session = useSession();
  const mustSignIn = session.user == null || (session.user === ANONYMOUS && signInWord !== null);
  const isSignedIn = session.user != null && session.user !== ANONYMOUS;
  useEffect(() => void (isSignedIn && returnToRememberedAddress()), [isSignedIn]);
  return session.isAsked && mustSignIn ? <SignIn session={session} /> : <Shell />;
}
