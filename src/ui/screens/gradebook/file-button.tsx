// A button that lets the user choose files.

import { useRef, type ReactNode } from 'react';
import { Button } from '../../components/button.tsx';

interface Props {
  readonly onFiles: (files: File[]) => void;
  readonly children: ReactNode;
}

export function FileButton({ onFiles, children }: Props) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button icon="upload" onClick={() => input.current?.click()}>
        {children}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        onChange={({ target }) => {
          const files = [...(target.files ?? [])];
          target.value = '';
          if (files.length > 0) onFiles(files);
        }}
      />
    </>
  );
}
