import type { Extension } from 'bowline';
import { Alerts } from './Alerts';
import { Support } from './Support';

const HELP = {
  doc: 'monitoring',
  commands: { 'diag:logs HOST': 'the log of its agent', 'diag:support --all -o FILE': 'writes a support bundle' },
};

export default {
  cards: [
    { page: '/diagnostics', order: 20, component: Support, help: HELP },
    { page: '/diagnostics', order: 40, component: Alerts },
  ],
  auditTitles: {
    'alert.send': 'Alert sent',
    'alert.test': 'Test of alerts',
    'support.bundle': 'Support bundle made',
  },
} satisfies Extension;
