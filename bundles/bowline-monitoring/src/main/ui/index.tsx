import type { Extension } from 'bowline';
import { Alerts } from './Alerts';
import { Support } from './Support';

const HELP = {
  doc: 'monitoring',
  commands: { 'diag:logs HOST': 'Show an agent’s log', 'diag:support --all -o FILE': 'Create a support bundle' },
};

export default {
  cards: [
    { page: '/diagnostics', order: 20, component: Support, help: HELP },
    { page: '/diagnostics', order: 40, component: Alerts },
  ],
  auditTitles: {
    'alert.send': 'Alert sent',
    'alert.test': 'Test alert sent',
    'support.bundle': 'Support bundle created',
  },
} satisfies Extension;
