// A gRPC server that reports the calls that grpc-js rejects before any handler sees them. grpc-js has no hook for this,
// so this file relies on its internals. No other file does.

import {
  Server,
  ServerInterceptingCall,
  status,
  type ServerInterceptor,
  type ServerOptions,
} from '@grpc/grpc-js';

export interface Watcher {
  /** The registered path that serves all unregistered methods. */
  readonly fallback: string;
  /** Called when a message could not be received because of its size or its compression. */
  readonly onUnreadable: (path: string, reason: string) => void;
}

export function watchedServer(options: ServerOptions, { fallback, onUnreadable }: Watcher): Server {
  const server = new Server({ ...options, interceptors: [reportLibraryStatus(onUnreadable)] });
  const { handlers } = server as unknown as { handlers: Map<string, object> };
  const registered = handlers.get.bind(handlers);
  handlers.get = (path) => registered(path) ?? { ...registered(fallback), path };
  return server;
}

/** Reports the error statuses that grpc-js sends on its own. Statuses from handlers bypass this patched `sendStatus`. */
const reportLibraryStatus =
  (report: Watcher['onUnreadable']): ServerInterceptor =>
  ({ path }, call) => {
    const send = call.sendStatus.bind(call);
    call.sendStatus = (result) => {
      if (result.code === status.RESOURCE_EXHAUSTED || result.code === status.UNIMPLEMENTED)
        report(path, `${result.details}.`);
      send(result);
    };
    return new ServerInterceptingCall(call, { sendStatus: send });
  };
