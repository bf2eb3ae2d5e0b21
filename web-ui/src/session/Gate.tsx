import { Activity, useEffect, useState } from "react";
import { Shell } from "../app/Shell";
import { SignIn } from "./SignIn";
import { ANONYMOUS, returnToRememberedAddress, signInWord, useSession } from "./session";

/** Shows the dashboard to authorized users, and the sign-in form to others. */
export function Gate() {
  const session = useSession();
  const mustSignIn = session.user == null || (session.user === ANONYMOUS && signInWord !== null);
  const isSignedIn = session.user != null && session.user !== ANONYMOUS;
  useEffect(() => void (isSignedIn && returnToRememberedAddress()), [isSignedIn]);
  // When a session expires, the page is only hidden, so that what its user has typed is still there after the sign-in.
  const [lastUser, setLastUser] = useState<string | null>(null);
  if (isSignedIn && lastUser === null) setLastUser(session.user ?? null);
  const showsSignIn = session.isAsked && mustSignIn;
  return (
    <>
      {showsSignIn && <SignIn session={session} lastUser={lastUser} />}
      {(!showsSignIn || lastUser !== null) && (
        <Activity mode={showsSignIn ? "hidden" : "visible"}>
          <Shell />
        </Activity>
      )}
    </>
  );
}
