import { Link } from "@tanstack/react-router";
import { useAction } from "../api/useAction";
import { ANONYMOUS, type Session, signOut } from "./session";

/** The user's name and a sign-out button, or a way to sign in for an anonymous user. */
export function WhoIsIt({ session }: { session: Session }) {
  const leaving = useAction(() => signOut().then(() => location.reload()));
  if (!session.isAsked) return null;
  if (session.user === ANONYMOUS) {
    return (
      <p>
        <a href="?sign-in=now">Sign in</a>
      </p>
    );
  }
  return (
    <p>
      <Link to="/account" title="Your account">
        {session.user}
      </Link>
      <button type="button" onClick={() => leaving.run()}>
        Sign out
      </button>
      {leaving.problem !== null && <span role="alert">Sign-out failed: {leaving.problem.detail}</span>}
    </p>
  );
}
