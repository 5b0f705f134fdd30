import { Link } from '../parts/Link';

export function NotFound() {
  return (
    <section class="empty">
      <h1>Page not found</h1>
      <p>There is no page at this address.</p>
      <Link class="button primary" href="/">
        Go to the Overview
      </Link>
    </section>
  );
}
