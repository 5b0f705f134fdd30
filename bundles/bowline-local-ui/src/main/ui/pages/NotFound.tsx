import { Link } from '../parts/Link';

export function NotFound() {
  return (
    <section class="empty">
      <h1>Nothing here</h1>
      <p>The Local UI has no page of that name.</p>
      <Link class="button primary" href="/">
        Go to the Overview
      </Link>
    </section>
  );
}
