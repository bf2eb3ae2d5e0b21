import { useEffect } from "react";
import { Shell } from "../app/Shell";
import { SignIn } from "./SignIn";
import { ANONYMOUS, returnToRememberedAddress, signInWord, useSession } from "./session";

/** The dashboard for those who may see it; others sign in first. */
export function Gate() {
  const session = useSession();
  const mustSignIn = session.user == null || (session.user === ANONYMOUS && signInWord !== null);
  const isSignedIn = session.user != null && session.user !== ANONYMOUS;
  useEffect(() => void (isSignedIn && returnToRememberedAddress()), [isSignedIn]);
  return session.isAsked && mustSignIn ? <SignIn session={session} /> : <Shell />;
}
