import { useState } from 'preact/hooks';
import type { Problem } from '../api';
import { clock, seconds } from '../format';
import { hostNow, problem, remove, problemIn } from '../http';
import { leave } from '../live';
import { ChangePassword } from '../pages/access/Password';
import { Chip } from '../parts/Chip';
import { Dialog } from '../parts/Dialog';
import { Icon } from '../parts/Icon';
import { Menu } from '../parts/Menu';
import { ProblemNotice } from '../parts/Notice';
import { self, groupRole, useNow, useStore } from '../store';
import { useTheme, type Theme } from '../theme';
import { Help } from './Help';
import { Running } from './Running';

export function TopBar() {
  const state = useStore();
  return (
    <header class="top-bar">
      <div class="whose">
        <strong>{state.host?.name ?? self(state)?.name}</strong>
        <RoleChip />
      </div>
      <Running />
      <Live />
      <Clock />
      <Help />
      <ThemeMenu />
      <UserMenu />
    </header>
  );
}

export function RoleChip() {
  const state = useStore();
  if (!state.loaded) return null;
  const role = self(state)?.role;
  if (role) {
    return <Chip tone="accent" icon="flag" text={role === 'worker' ? 'Worker' : 'Control plane'} />;
  }
  const where = groupRole(state);
  if (where === 'leader') return <Chip tone="accent" icon="flag" text="Leader" />;
  if (where === 'follower') return <Chip tone="calm" icon="link" text="Follower" />;
  return <Chip tone="calm" text="Standalone" />;
}

function Live() {
  const now = useNow();
  const { connected, lastEventAt } = useStore();
  const age = lastEventAt ? seconds((now - lastEventAt) / 1000) : '';
  if (connected) {
    return (
      <span class="live" title={`Last update ${age} ago`}>
        <i class="dot" /> Live
      </span>
    );
  }
  return (
    <span class="live lost" role="status">
      <Icon name="sync" spin /> Reconnecting
      {age && (
        <span class="age" role="timer">
          · updated {age} ago
        </span>
      )}
    </span>
  );
}

function Clock() {
  useNow();
  const [utc, setUtc] = useState(localStorage.getItem('bowline.utc') === 'yes');
  const toggle = () => {
    localStorage.setItem('bowline.utc', utc ? 'no' : 'yes');
    setUtc(!utc);
  };
  return (
    <button
      type="button"
      class="clock"
      title="This host’s clock. Click to switch between local time and UTC."
      onClick={toggle}
    >
      {clock(hostNow(), utc)} <small>{utc ? 'UTC' : 'local'}</small>
    </button>
  );
}

function ThemeMenu() {
  const [theme, set] = useTheme();
  const entry = (value: Theme, text: string, icon: 'sun' | 'moon' | 'auto') => ({
    text,
    icon,
    chosen: theme === value,
    action: () => set(value),
  });
  return (
    <Menu
      label="Theme"
      entries={[
        entry('light', 'Light', 'sun'),
        entry('dark', 'Dark', 'moon'),
        entry('auto', 'Auto', 'auto'),
      ]}
    >
      <Icon name={theme === 'dark' ? 'moon' : theme === 'light' ? 'sun' : 'auto'} />
    </Menu>
  );
}

function UserMenu() {
  const { session } = useStore();
  const [failed, fail] = useState<Problem | null>(null);
  const [changing, setChanging] = useState(false);
  const out = async () => {
    try {
      await remove('/session');
    } catch (error) {
      if (problemIn(error)?.status !== 401) return fail(problem(error));
    }
    await leave();
  };
  return (
    <>
      <Menu
        label={`User ${session?.user ?? ''}`}
        entries={[
          { text: 'Change password', icon: 'key', action: () => setChanging(true) },
          { text: 'Sign out', icon: 'out', action: () => void out() },
        ]}
        header={
          <div class="menu-header">
            <strong>{session?.user}</strong>
            <small>{session?.role}</small>
          </div>
        }
      >
        <Icon name="user" />
      </Menu>
      {changing && <ChangePassword onClose={() => setChanging(false)} />}
      {failed && <SignOutFailed failed={failed} onClose={() => fail(null)} />}
    </>
  );
}

/** Reports a failed sign-out, so that the user does not unknowingly leave a session open. */
function SignOutFailed({ failed, onClose }: { failed: Problem; onClose: () => void }) {
  return (
    <Dialog title="You are still signed in" onClose={onClose}>
      <ProblemNotice problem={failed} />
    </Dialog>
  );
}
