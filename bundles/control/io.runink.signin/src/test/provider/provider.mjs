// An OpenID provider on loopback. Prints its port, takes any name as signed in, and ends with its
// standard input. The argument is where browsers see the console.
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const home = process.argv[2] ?? 'http://127.0.0.1:7400/x/';
const groups = new Map();

const server = createServer();
server.listen(0, '127.0.0.1', () => {
  const { port } = server.address();
  const provider = new Provider(`http://127.0.0.1:${port}`, {
    clients: [
      {
        client_id: 'runink-web',
        client_secret: 'client-secret-of-tests',
        grant_types: [
          'authorization_code',
          'refresh_token',
          'urn:ietf:params:oauth:grant-type:device_code',
        ],
        redirect_uris: [`${home}sign-in/callback`],
        post_logout_redirect_uris: [home],
      },
      {
        client_id: 'nightly',
        client_secret: 'nightly-secret-of-tests',
        grant_types: ['client_credentials'],
        redirect_uris: [],
        response_types: [],
      },
    ],
    claims: {
      openid: ['sub', 'sid'],
      email: ['email', 'email_verified'],
      profile: ['groups'],
    },
    cookies: { keys: ['only-for-tests'] },
    features: {
      clientCredentials: { enabled: true },
      deviceFlow: { enabled: true },
      revocation: { enabled: true },
      resourceIndicators: {
        enabled: true,
        defaultResource: () => 'urn:runink',
        useGrantedResource: () => false,
        getResourceServerInfo: () => ({
          scope: '',
          audience: 'runink',
          accessTokenFormat: 'jwt',
          jwt: { sign: { alg: 'RS256' } },
        }),
      },
    },
    findAccount: (context, id) => ({
      accountId: id,
      claims: () => ({
        sub: id,
        email: `${id}@example.com`,
        email_verified: true,
        groups: groups.get(id) ?? [],
      }),
    }),
    issueRefreshToken: () => true,
    // Nobody is asked whether Runink may know their name.
    loadExistingGrant: async (context) => {
      const grant = new context.oidc.provider.Grant({
        clientId: context.oidc.client.clientId,
        accountId: context.oidc.session.accountId,
      });
      grant.addOIDCScope('openid email profile');
      await grant.save();
      return grant;
    },
  });
  const answer = provider.callback();
  server.on('request', (request, response) => {
    const url = new URL(request.url, 'http://127.0.0.1');
    if (url.pathname !== '/test/groups') {
      answer(request, response);
      return;
    }
    groups.set(url.searchParams.get('of'), url.searchParams.get('are').split(',').filter(Boolean));
    response.end();
  });
  console.log(`port ${port}`);
});

process.stdin.on('end', () => process.exit()).resume();
