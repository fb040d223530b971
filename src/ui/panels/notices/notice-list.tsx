// A button that lists the active persistent notices while the bar is showing something else.

import { Popover } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import type { PageNotice } from '../../platform/notices.ts';
import { NoticeView } from './notice-view.tsx';

export function NoticeList({ notices }: { readonly notices: readonly PageNotice[] }) {
  const count = notices.length;
  const label = t('{count, plural, one {# notice} other {# notices}}', { count });
  const { phone } = useScreenKind();
  return (
    <Popover.Root>
      <Popover.Trigger className="count-button" aria-label={label}>
        <span>
          <Icon name="info" size={14} />
          {phone ? count : label}
        </span>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="other-notices floating"
          aria-label={t('Notices')}
          side="top"
          align="end"
          sideOffset={6}
          collisionPadding={8}
        >
          {notices.toReversed().map((notice) => (
            <NoticeView key={notice.topic} notice={notice} isLive={false} />
          ))}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
