openapi: 3.1.0
info:
  title: Bowline
  version: 0.1.0
  summary: Links hosts on an airgapped site, and keeps what they share the same on all of them.
  description: |
    Scripts send `Authorization: Bearer <API token>`; browsers sign in and then send
    `X-Bowline-Csrf` with everything that changes something, and `X-Bowline-Unattended` with what
    nobody asked for, so that it does not keep them signed in. Errors are RFC 9457 problems with a
    `fix`. Roles: viewer < operator < deployer < admin; `x-bowline-role` is the least that a route
    needs. An API token can also have the role `metrics`, which is included in viewer, or `pull`, which
    is included in operator and allows only pulls from the registry.
    While a part of the agent starts or is being updated its routes answer 503 with `Retry-After`.
    A request that changes something is refused with 400 if it has a JSON field or a query parameter
    that its route does not take, such as `?dryRun=true` where there is no dry run.
servers:
  - url: /api/v1
security:
  - token: []
  - session: []
# What each command of the shell prints with `-o json`. A command that asks before a change prints its plan.
x-bowline-commands:
  cluster:add: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:create: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:delete: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:plan: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:remove: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:replace: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:restart: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:rollback: {$ref: '#/components/schemas/ClusterPlan'}
  cluster:status: {$ref: '#/components/schemas/Cluster'}
  cluster:upgrade: {$ref: '#/components/schemas/ClusterPlan'}
  content:add: {oneOf: [{$ref: '#/components/schemas/ContentItem'}, {$ref: '#/components/schemas/Contents'}]}
  content:info:
    type: object
    required: [item, hosts, sharing]
    properties:
      item: {$ref: '#/components/schemas/ContentItem'}
      hosts: {type: array, items: {$ref: '#/components/schemas/SyncRow'}}
      sharing: {$ref: '#/components/schemas/ImageSharings/properties/items'}
  content:list: {$ref: '#/components/schemas/Contents'}
  content:registry: {oneOf: [{$ref: '#/components/schemas/Registry'}, {$ref: '#/components/schemas/Mirror'}]}
  content:sync: {$ref: '#/components/schemas/Sync'}
  content:uploads: {$ref: '#/paths/~1uploads/get/responses/200/content/application~1json/schema'}
  diag:audit: {$ref: '#/components/schemas/AuditPage'}
  diag:audit-verify:
    type: object
    required: [items]
    properties:
      items:
        type: array
        items:
          type: object
          description: An AuditVerdict with two more fields.
          required: [host, name, first, last, head, faults, unread]
          properties:
            host: {$ref: '#/components/schemas/HostId'}
            name: {type: string}
            first: {type: integer}
            last: {type: integer}
            head: {type: string}
            faults: {type: array, items: {type: string}}
            unread: {type: string, description: Why the log could not be read; empty if it was.}
  diag:bundles: {$ref: '#/components/schemas/Inventory'}
  diag:health: {type: object, required: [items], properties: {items: {$ref: '#/components/schemas/Health/properties/checks'}}}
  diag:ping: {$ref: '#/components/schemas/HostCheck'}
  diag:test-alert: {$ref: '#/paths/~1alerts~1test/post/responses/200/content/application~1json/schema'}
  host:poweroff: {$ref: '#/components/schemas/PowerPlan'}
  host:reboot: {$ref: '#/components/schemas/PowerPlan'}
  host:restore: {$ref: '#/components/schemas/RestorePlan'}
  link:aside: {$ref: '#/paths/~1group~1aside/get/responses/200/content/application~1json/schema'}
  link:follow: {$ref: '#/components/schemas/Plan'}
  link:hosts: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/HostRow'}}}}
  link:join-token-create: {$ref: '#/paths/~1join-tokens/post/responses/201/content/application~1json/schema'}
  link:join-tokens: {$ref: '#/paths/~1join-tokens/get/responses/200/content/application~1json/schema'}
  link:new-identity: {$ref: '#/components/schemas/Plan'}
  link:status:
    type: object
    description: The leader's token is always null here.
    required: [leader, link]
    properties: {leader: {$ref: '#/components/schemas/Leader'}, link: {$ref: '#/components/schemas/Link'}}
  link:stop: {$ref: '#/components/schemas/Plan'}
  link:takeover: {$ref: '#/components/schemas/Plan'}
  link:token: {$ref: '#/components/schemas/Token'}
  link:transport: {$ref: '#/components/schemas/Transports'}
  link:unlink: {$ref: '#/components/schemas/Plan'}
  op:list: {$ref: '#/paths/~1operations/get/responses/200/content/application~1json/schema'}
  op:show: {$ref: '#/components/schemas/Operation'}
  site:certificate: {$ref: '#/components/schemas/Certificate'}
  site:config-get: {oneOf: [{$ref: '#/components/schemas/Config'}, {$ref: '#/components/schemas/Setting'}]}
  site:config-set: {$ref: '#/components/schemas/SettingPlan'}
  site:diff: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/SettingPlan'}}}}
  site:history: {$ref: '#/paths/~1config~1journal/get/responses/200/content/application~1json/schema'}
  site:restore: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/SettingPlan'}}}}
  site:revert: {$ref: '#/components/schemas/SettingPlan'}
  update:apply: {$ref: '#/components/schemas/UpdatePlan'}
  update:check: {$ref: '#/components/schemas/UpdatePlan'}
  update:history: {type: object, required: [items], properties: {items: {$ref: '#/components/schemas/Updates/properties/history'}}}
  update:list: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Release'}}}}
  update:remove: {$ref: '#/components/schemas/UpdatePlan'}
  update:rollback: {$ref: '#/components/schemas/UpdatePlan'}
  update:status: {$ref: '#/components/schemas/Updates'}
  user:list: {$ref: '#/paths/~1users/get/responses/200/content/application~1json/schema'}
  user:sessions: {$ref: '#/paths/~1sessions/get/responses/200/content/application~1json/schema'}
  user:token-add: {$ref: '#/components/schemas/NewApiToken'}
  user:tokens: {$ref: '#/paths/~1tokens/get/responses/200/content/application~1json/schema'}
paths:
  /setup:
    get:
      summary: Which host this is, and whether its first run is still to be done.
      operationId: showSetup
      x-bowline-role: anyone
      security: []
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Setup'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Makes the first admin; needs the setup code.
      operationId: setUp
      x-bowline-role: anyone
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code, name, password]
              properties:
                code: {type: string}
                name: {type: string, minLength: 1, maxLength: 64}
                password: {type: string, minLength: 12, maxLength: 1024}
      responses:
        '204': {description: Made; the setup code is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /session:
    get:
      summary: Who is signed in.
      operationId: showSession
      x-bowline-role: viewer
      responses:
        '200': {description: Signed in., content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Signs in; sets the session's cookie.
      operationId: signIn
      x-bowline-role: anyone
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, password]
              properties:
                name: {type: string}
                password: {type: string}
      responses:
        '200': {description: Signed in., content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Signs out.
      operationId: signOut
      x-bowline-role: anyone
      responses:
        '204': {description: Signed out.}
        default: {$ref: '#/components/responses/Problem'}
  /session/password:
    put:
      summary: Changes the password of who is signed in; ends all their sessions, and sets the cookie of a new one.
      operationId: changePassword
      x-bowline-role: viewer
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [oldPassword, password]
              properties:
                oldPassword: {type: string}
                password: {type: string, minLength: 12, maxLength: 1024}
      responses:
        '200': {description: Changed., content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /sessions:
    get:
      summary: The browsers that are signed in on this host.
      operationId: listSessions
      x-bowline-role: admin
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/OpenSession'}}
        default: {$ref: '#/components/responses/Problem'}
  /sessions/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    delete:
      summary: Signs a browser out.
      operationId: endSession
      x-bowline-role: admin
      responses:
        '204': {description: Ended.}
        default: {$ref: '#/components/responses/Problem'}
  /users:
    get:
      summary: Who can sign in on this host.
      operationId: listUsers
      x-bowline-role: admin
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/User'}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Adds a user of this host or, on a leader, of the group.
      operationId: addUser
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, role, password]
              properties:
                name: {type: string, minLength: 1, maxLength: 64}
                role: {enum: [viewer, operator, deployer, admin]}
                scope: {enum: [host, group], default: host}
                password: {type: string, minLength: 12, maxLength: 1024}
      responses:
        '204': {description: Added.}
        default: {$ref: '#/components/responses/Problem'}
  /users/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    delete:
      summary: Removes a user and ends their sessions; never the last admin.
      operationId: removeUser
      x-bowline-role: admin
      responses:
        '204': {description: Gone.}
        default: {$ref: '#/components/responses/Problem'}
  /users/{name}/role:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    put:
      summary: Gives a user another role and ends their sessions.
      operationId: changeRole
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [role]
              properties:
                role: {enum: [viewer, operator, deployer, admin]}
      responses:
        '204': {description: Changed.}
        default: {$ref: '#/components/responses/Problem'}
  /users/{name}/password:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    put:
      summary: Gives a user another password and ends their sessions.
      operationId: resetPassword
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [password]
              properties:
                password: {type: string, minLength: 12, maxLength: 1024}
      responses:
        '204': {description: Changed.}
        default: {$ref: '#/components/responses/Problem'}
  /certificate:
    get:
      summary: The certificate with which this host serves its Local UI and REST.
      operationId: showCertificate
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Certificate'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      summary: Installs the site's certificate, without a restart.
      operationId: installCertificate
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [pem]
              properties:
                pem: {type: string, description: 'The certificate, those that signed it, and its private key.'}
      responses:
        '200': {description: It serves now., content: {application/json: {schema: {$ref: '#/components/schemas/Certificate'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Goes back to the host's own key.
      operationId: removeCertificate
      x-bowline-role: admin
      responses:
        '204': {description: Gone.}
        default: {$ref: '#/components/responses/Problem'}
  /tokens:
    get:
      summary: API tokens that are good now, without their text.
      operationId: listTokens
      x-bowline-role: admin
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/ApiToken'}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Makes an API token; its text is shown this once.
      operationId: makeToken
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, role]
              properties:
                name: {type: string, minLength: 1, maxLength: 64}
                role: {enum: [metrics, pull, viewer, operator, deployer, admin]}
                days: {type: [integer, 'null'], minimum: 1, maximum: 3660}
      responses:
        '201':
          description: Made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NewApiToken'}
        default: {$ref: '#/components/responses/Problem'}
  /tokens/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    delete:
      summary: Takes an API token away.
      operationId: removeToken
      x-bowline-role: admin
      responses:
        '204': {description: Gone.}
        default: {$ref: '#/components/responses/Problem'}
  /hosts:
    get:
      summary: The table of linked hosts.
      operationId: listHosts
      x-bowline-role: viewer
      responses:
        '200': {description: All of them., content: {application/json: {schema: {$ref: '#/components/schemas/Hosts'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
    get:
      summary: One linked host.
      operationId: showHost
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/HostRow'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      summary: |
        Asks for other addresses of a host, which is always refused with the reason: addresses are
        set in the host's own etc/bowline.yaml, and not while it is linked.
      operationId: changeHost
      x-bowline-role: operator
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [addresses]
              properties:
                addresses: {type: array, items: {type: string}}
      responses:
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Unlinks a follower, on its leader or on itself; or forgets one that will not return.
      operationId: unlinkHost
      x-bowline-role: operator
      parameters:
        - {name: forget, in: query, schema: {type: boolean}, description: 'Takes out a follower that cannot be reached, on its leader.'}
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {$ref: '#/components/responses/Plan'}
        '204': {description: Unlinked or forgotten.}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{id}/check:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
    post:
      summary: Looks from this host whether that one can be reached, at each of its addresses.
      operationId: checkHost
      x-bowline-role: operator
      responses:
        '200': {description: What was found., content: {application/json: {schema: {$ref: '#/components/schemas/HostCheck'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{id}/bundles:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
    get:
      summary: What runs in that host's agent, bundles and components; waits for the host, at most 10 s.
      operationId: showBundles
      x-bowline-role: viewer
      responses:
        '200': {description: All of it., content: {application/json: {schema: {$ref: '#/components/schemas/Inventory'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /leader:
    get:
      summary: Whether this host leads; a viewer does not see the token.
      operationId: showLeader
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Leader'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Generate token.
      operationId: startLeading
      x-bowline-role: operator
      responses:
        '200': {description: Leading., content: {application/json: {schema: {$ref: '#/components/schemas/Leader'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Stop token generation.
      operationId: stopLeading
      x-bowline-role: operator
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {description: Not leading any more; or the plan of a dry run., content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Leader'}, {$ref: '#/components/schemas/Plan'}]}}}}
        default: {$ref: '#/components/responses/Problem'}
  /leader/takeover:
    post:
      summary: |
        Take over: makes this follower, whose leader was lost, the leader of the same group; or lets
        a leader that another host challenges lead on.
      operationId: takeOver
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {description: Leading; or the plan of a dry run., content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Leader'}, {$ref: '#/components/schemas/Plan'}]}}}}
        default: {$ref: '#/components/responses/Problem'}
  /leader/yield:
    post:
      summary: |
        On a leader that another host challenges: follows that host. What this host alone accepted
        is set aside.
      operationId: yieldLead
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {description: Following; or the plan of a dry run., content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Link'}, {$ref: '#/components/schemas/Plan'}]}}}}
        default: {$ref: '#/components/responses/Problem'}
  /leader/token:
    get:
      summary: The token to carry to another host; a fresh one if the one shown is about to expire.
      operationId: showToken
      x-bowline-role: operator
      responses:
        '200': {description: The token., content: {application/json: {schema: {$ref: '#/components/schemas/Token'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /leader/token.txt:
    get:
      summary: The same as one line of text.
      operationId: showTokenText
      x-bowline-role: operator
      responses:
        '200': {description: The token., content: {text/plain: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /leader/token.svg:
    get:
      summary: The token that is shown now, as a QR code.
      operationId: showTokenPicture
      x-bowline-role: operator
      responses:
        '200': {description: The token., content: {image/svg+xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /link:
    get:
      summary: How this host stands with a leader, and its links since the start.
      operationId: showLink
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: |
        Links this host to the leader that made the token; goes on in the background. A follower takes a token of the
        leader that it has lost, and of nobody else: it finds the leader at the address in it, and nothing else changes.
      operationId: link
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/wait'}
        - {name: dryRun, in: query, schema: {type: boolean}, description: Answers what POST /link/preview does.}
      requestBody: {$ref: '#/components/requestBodies/Token'}
      responses:
        '200': {description: Ended within the wait; or the preview of a dry run., content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/LinkOperation'}, {$ref: '#/components/schemas/LinkPreview'}]}}}}
        '202':
          description: Begun; follow it at Location.
          headers:
            Location: {schema: {type: string}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LinkOperation'}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Unlinks this host from its leader.
      operationId: unlink
      x-bowline-role: operator
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {$ref: '#/components/responses/Plan'}
        '204': {description: Unlinked.}
        default: {$ref: '#/components/responses/Problem'}
  /link/preview:
    post:
      summary: What a token would do; changes nothing on either host.
      operationId: previewLink
      x-bowline-role: admin
      requestBody: {$ref: '#/components/requestBodies/Token'}
      responses:
        '200': {description: What it would do., content: {application/json: {schema: {$ref: '#/components/schemas/LinkPreview'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /link/identity:
    post:
      summary: |
        Gives this host, a copy of another, a key of its own. Its services start again; it keeps its
        content, settings and users, and users sign in again.
      operationId: newIdentity
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {$ref: '#/components/responses/Plan'}
        '204': {description: The services start again.}
        default: {$ref: '#/components/responses/Problem'}
  /link/transport:
    get:
      summary: Over which transports this host talks with others now, and which one it prefers.
      operationId: showTransport
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Transports'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      summary: |
        Prefers another transport from now on, also after a restart. What this host dialled before
        moves over within seconds, if the other host answers there; nobody is unlinked.
      operationId: preferTransport
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [preferred]
              properties:
                preferred: {type: string, description: 'One of those offered, such as ssh or tls.'}
      responses:
        '200': {description: As it is now., content: {application/json: {schema: {$ref: '#/components/schemas/Transports'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /operations:
    get:
      summary: |
        Work that goes on after its order was answered, the newest first: the links of this host since its start, the
        group's newest rollout, and the cluster's way to what was ordered last.
      operationId: listOperations
      x-bowline-role: viewer
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/Operation'}}
        default: {$ref: '#/components/responses/Problem'}
  /operations/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
      - {$ref: '#/components/parameters/wait'}
    get:
      summary: One operation. A wait ends early also where it stands still until somebody decides.
      operationId: showOperation
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Operation'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Cancels it, as its `cancelling` tells.
      description: Cancelling the creation of a cluster needs the role that deleting it needs.
      operationId: cancelOperation
      x-bowline-role: deployer
      responses:
        '204': {description: What undoes it goes on as an operation, too.}
        default: {$ref: '#/components/responses/Problem'}
  /content:
    get:
      summary: The group's content.
      operationId: listContent
      x-bowline-role: viewer
      responses:
        '200': {description: All of it., content: {application/json: {schema: {$ref: '#/components/schemas/Contents'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Retires a folder as one act. If a part of it is in use, all of it stays.
      operationId: retireFolder
      x-bowline-role: operator
      parameters:
        - {name: folder, in: query, required: true, schema: {type: string}, description: 'With maps, all names that begin with maps/ go.'}
      responses:
        '204': {description: Retired.}
        default: {$ref: '#/components/responses/Problem'}
  /content/{digest}:
    parameters:
      - {name: digest, in: path, required: true, schema: {$ref: '#/components/schemas/Digest'}}
    get:
      summary: One content bundle. One that was set aside on this host is shown to admins alone.
      operationId: showContent
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/ContentItem'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Retires a name of a content bundle; with the last one its bytes come free on every host.
      operationId: retireContent
      x-bowline-role: operator
      parameters:
        - {name: name, in: query, schema: {type: string}, description: Which one; needed only where it has several.}
      responses:
        '204': {description: Retired.}
        default: {$ref: '#/components/responses/Problem'}
  /images/{digest}:
    parameters:
      - {name: digest, in: path, required: true, schema: {$ref: '#/components/schemas/Digest'}}
    get:
      summary: The images in a content bundle that this host holds, and what they share with other images.
      operationId: showImages
      x-bowline-role: viewer
      responses:
        '200': {description: One for each image., content: {application/json: {schema: {$ref: '#/components/schemas/ImageSharings'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /registry:
    get:
      summary: The OCI registry of this host, and the files that make container engines pull from it.
      operationId: showRegistry
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Registry'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /registry/mirrors/{engine}:
    parameters:
      - {name: engine, in: path, required: true, schema: {enum: [podman, containerd, k3s, rke2, docker]}}
    post:
      summary: Writes the file of one engine on this host. Needs system.apply, and keeps a file that the operator wrote.
      operationId: writeMirror
      x-bowline-role: admin
      responses:
        '200': {description: Written., content: {application/json: {schema: {$ref: '#/components/schemas/Mirror'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /content/{digest}/data:
    parameters:
      - {name: digest, in: path, required: true, schema: {$ref: '#/components/schemas/Digest'}}
    get:
      summary: |
        The bytes, whole or one range of them. Those of a content bundle that was set aside on this
        host are for admins alone.
      operationId: downloadContent
      x-bowline-role: operator
      parameters:
        - {name: Range, in: header, schema: {type: string}}
      responses:
        '200': {description: All bytes., content: {application/octet-stream: {}}}
        '206': {description: The range., content: {application/octet-stream: {}}}
        '416': {description: No such range; Content-Range tells the size.}
        default: {$ref: '#/components/responses/Problem'}
  /sync:
    get:
      summary: How every host stands with every content bundle.
      operationId: showSync
      x-bowline-role: viewer
      parameters:
        - {$ref: '#/components/parameters/brief'}
      responses:
        '200': {description: A row for each host and bundle., content: {application/json: {schema: {$ref: '#/components/schemas/Sync'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /sync/retry:
    post:
      summary: Retries failed transfers on this host immediately, and releases its quarantined content.
      operationId: retrySync
      x-bowline-role: operator
      responses:
        '204': {description: Trying.}
        default: {$ref: '#/components/responses/Problem'}
  /uploads:
    options:
      summary: What of tus 1.0 is spoken here.
      operationId: uploadOptions
      x-bowline-role: anyone
      security: []
      responses:
        '204': {description: 'In Tus-Version, Tus-Extension and Tus-Checksum-Algorithm.'}
    get:
      summary: Uploads under way. An id is whole for admins alone, others read how it begins.
      operationId: listUploads
      x-bowline-role: operator
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items:
                    type: array
                    items:
                      type: object
                      required: [id, name, offset, length, by, sending]
                      properties:
                        id: {type: string}
                        name: {type: string}
                        offset: {type: integer, description: Bytes that are safe on disk.}
                        length: {type: [integer, 'null']}
                        by: {type: string}
                        sending: {type: [integer, 'null'], description: Bytes that the request under way has brought so far.}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Begins an upload by tus; without Tus-Resumable the body is the content.
      operationId: createUpload
      x-bowline-role: operator
      parameters:
        - {name: Tus-Resumable, in: header, schema: {const: 1.0.0}}
        - {name: Upload-Length, in: header, schema: {type: integer}}
        - {name: Upload-Metadata, in: header, schema: {type: string}, description: 'filename and base64 of the name'}
        - {name: name, in: query, schema: {type: string}}
        - {$ref: '#/components/parameters/digest'}
      requestBody: {content: {application/octet-stream: {}}}
      responses:
        '201':
          description: 'By tus: begun, go on at Location. Else: the item.'
          headers:
            Location: {schema: {type: string}}
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/TakenItem'}
                  - type: object
                    required: [noSpaceOn]
                    properties:
                      noSpaceOn: {type: array, items: {$ref: '#/components/schemas/Shortage'}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      summary: |
        Takes content in one go; ?name= names it. With ?unpack=true the body is a tar archive of up to
        2000 files, and each becomes an item that is named by its path:
        `tar -cf - FOLDER | curl -T - '.../uploads?unpack=true'`. Of an archive that is not valid or
        breaks off nothing is listed or kept.
      operationId: uploadByQuery
      x-bowline-role: operator
      parameters:
        - {name: name, in: query, schema: {type: string}, description: Required without unpack.}
        - {name: unpack, in: query, schema: {type: boolean}, description: Not with name or digest.}
        - {$ref: '#/components/parameters/digest'}
      requestBody: {content: {application/octet-stream: {}, application/x-tar: {}}}
      responses:
        '201':
          description: 'Taken: the item, or with unpack one for each file.'
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/TakenItem'}
                  - type: object
                    required: [items, noSpaceOn]
                    properties:
                      items: {type: array, items: {$ref: '#/components/schemas/ContentItem'}}
                      noSpaceOn: {type: array, items: {$ref: '#/components/schemas/Shortage'}}
        default: {$ref: '#/components/responses/Problem'}
  /uploads/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      summary: |
        How far an upload is: Upload-Offset and Upload-Length; usually asked by HEAD. One that came in
        one request and broke off is known by its name to the user who sent it.
      operationId: showUpload
      x-bowline-role: operator
      responses:
        '200': {description: In the headers.}
        default: {$ref: '#/components/responses/Problem'}
    put:
      summary: |
        Takes content in one go under this name: `curl -T FILE .../uploads/NAME`. If it breaks off,
        `curl -C OFFSET -T FILE` sends the rest, and `curl -T FILE` all of it again. What is neither a
        whole file nor the rest of one is refused.
      operationId: uploadByName
      x-bowline-role: operator
      parameters:
        - {name: Content-Range, in: header, schema: {type: string}, description: 'bytes FROM-LAST/ALL, to the end of the file'}
        - {$ref: '#/components/parameters/digest'}
      requestBody: {content: {application/octet-stream: {}}}
      responses:
        '201': {description: Taken., content: {application/json: {schema: {$ref: '#/components/schemas/TakenItem'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      summary: Appends a part; the last one answers once the content is the group's.
      operationId: appendUpload
      x-bowline-role: operator
      parameters:
        - {name: Upload-Offset, in: header, required: true, schema: {type: integer}}
        - {name: Upload-Checksum, in: header, schema: {type: string}, description: 'sha256 and the hash in base64; such a part has at most 64 MiB'}
      requestBody: {content: {application/offset+octet-stream: {}}}
      responses:
        '204': {description: Upload-Offset is the new one.}
        '460': {$ref: '#/components/responses/Problem'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Drops an upload, also while its bytes come.
      operationId: cancelUpload
      x-bowline-role: operator
      responses:
        '204': {description: Dropped.}
        default: {$ref: '#/components/responses/Problem'}
  /events:
    get:
      summary: |
        Server-sent events: first `snapshot`, an object with every subject as its route answers it;
        then `hosts`, `leader`, `link`, `content`, `sync`, `aside`, `updates`, `cluster` or
        `config`, each of them whole when it changed, twice a second if it keeps changing; `ping`
        every 15 s. `aside` tells what was set aside without its values. A `Last-Event-ID` of this
        start of the agent and of the same role is answered by what changed since and a `ping`
        instead of a snapshot.
      operationId: listen
      x-bowline-role: viewer
      x-bowline-events:
        snapshot: {$ref: '#/components/schemas/Snapshot'}
        hosts: {$ref: '#/components/schemas/Hosts'}
        leader: {$ref: '#/components/schemas/Leader'}
        link: {$ref: '#/components/schemas/Link'}
        content: {$ref: '#/components/schemas/Contents'}
        sync: {$ref: '#/components/schemas/Sync'}
        aside: {$ref: '#/components/schemas/AsideRows'}
        updates: {$ref: '#/components/schemas/Updates'}
        cluster: {$ref: '#/components/schemas/Cluster'}
        config: {$ref: '#/components/schemas/Config'}
        ping: {type: object}
      parameters:
        - {name: Last-Event-ID, in: header, schema: {type: string}}
        - {$ref: '#/components/parameters/brief'}
      responses:
        '200': {description: Goes on until the session ends., content: {text/event-stream: {}}}
        default: {$ref: '#/components/responses/Problem'}
  /updates:
    get:
      summary: Releases, the newest rollout, what each host has, and what was ordered before.
      operationId: showUpdates
      x-bowline-role: viewer
      responses:
        '200': {description: As they are., content: {application/json: {schema: {$ref: '#/components/schemas/Updates'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Orders a release to be rolled out to all hosts; goes on in the background.
      operationId: startRollout
      x-bowline-role: deployer
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [release]
              properties:
                release: {$ref: '#/components/schemas/Digest'}
                first:
                  description: Ids of the hosts that go before all others. Without it, Bowline chooses one.
                  type: array
                  items: {type: string}
                maxFailures:
                  description: So many hosts may go back or refuse it; one more stops the rollout.
                  type: integer
                  minimum: 0
                  default: 0
      responses:
        '200': {$ref: '#/components/responses/UpdatePlan'}
        '202': {$ref: '#/components/responses/Begun'}
        default: {$ref: '#/components/responses/Problem'}
  /updates/plugins/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}, description: The name of its releases or of one of its features.}
    delete:
      summary: Takes a plug-in off all hosts; goes on in the background.
      operationId: removePlugin
      x-bowline-role: deployer
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {$ref: '#/components/responses/UpdatePlan'}
        '202': {$ref: '#/components/responses/Begun'}
        default: {$ref: '#/components/responses/Problem'}
  /updates/freeze:
    post:
      summary: Forbids rollouts; one that is under way stands still.
      operationId: freezeUpdates
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [reason], properties: {reason: {type: string, minLength: 1}}}
      responses:
        '204': {description: Forbidden from now on.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Allows rollouts again.
      operationId: unfreezeUpdates
      x-bowline-role: admin
      responses:
        '204': {description: Allowed.}
        default: {$ref: '#/components/responses/Problem'}
  /updates/{id}:
    parameters:
      - {$ref: '#/components/parameters/rollout'}
      - {$ref: '#/components/parameters/wait'}
    get:
      summary: |
        One rollout, with a lane for each host; `wait` waits until it does not run any more. With
        the digest of a release as its id: that release, as this host has checked it.
      operationId: showRollout
      x-bowline-role: viewer
      responses:
        '200': {description: As it is., content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Rollout'}, {$ref: '#/components/schemas/Release'}]}}}}
        default: {$ref: '#/components/responses/Problem'}
  /updates/{id}/pause:
    parameters:
      - {$ref: '#/components/parameters/rollout'}
    post:
      summary: Hosts that have begun end what they do, no other begins.
      operationId: pauseRollout
      x-bowline-role: deployer
      responses:
        '204': {description: Paused.}
        default: {$ref: '#/components/responses/Problem'}
  /updates/{id}/resume:
    parameters:
      - {$ref: '#/components/parameters/rollout'}
    post:
      summary: A paused or stopped rollout goes on; hosts that went back try once more.
      operationId: resumeRollout
      x-bowline-role: deployer
      responses:
        '204': {description: Going on.}
        default: {$ref: '#/components/responses/Problem'}
  /updates/{id}/rollback:
    parameters:
      - {$ref: '#/components/parameters/rollout'}
      - {$ref: '#/components/parameters/dryRun'}
    post:
      summary: Brings all hosts back to the set before that rollout, by a rollout of its own.
      operationId: rollBack
      x-bowline-role: deployer
      responses:
        '200': {$ref: '#/components/responses/UpdatePlan'}
        '202': {$ref: '#/components/responses/Begun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster:
    get:
      summary: |
        The group's cluster with its nodes, the hosts that could get a role, and what roles can run.
        `wait` waits until nothing is forming, scaling or being deleted any more.
      operationId: showCluster
      x-bowline-role: viewer
      parameters:
        - {$ref: '#/components/parameters/wait'}
      responses:
        '200': {description: As it is., content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: |
        Creates the cluster from linked, Ready and Synced hosts; goes on in the background. A driver
        other than `roles-only` starts programs on the hosts, which takes a deployer, also to plan it.
        More than one control-plane node needs an admin.
      operationId: createCluster
      x-bowline-role: operator
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, driver, nodes]
              properties:
                name: {type: string, minLength: 1, maxLength: 63, description: 'Of a-z, 0-9 and dash, as a DNS label.'}
                driver: {type: string, description: One of the providers that GET /cluster tells.}
                content: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Digest'}], description: The content bundle that it runs.}
                nodes:
                  type: array
                  description: This host is one of an odd number of control-plane nodes.
                  minItems: 1
                  items: {$ref: '#/components/schemas/NodeRequest'}
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      summary: Deletes the cluster. All hosts stay linked and go back to Ready; this host alone leads them then.
      description: Needs a deployer if the cluster runs programs, and an admin if it has several control-plane nodes.
      operationId: deleteCluster
      x-bowline-role: operator
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/nodes:
    post:
      summary: Adds linked, Ready and Synced hosts.
      description: Needs a deployer if the cluster runs programs, and an admin for a control-plane node.
      operationId: addNodes
      x-bowline-role: operator
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [nodes]
              properties:
                nodes: {type: array, minItems: 1, items: {$ref: '#/components/schemas/NodeRequest'}}
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/nodes/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
      - {$ref: '#/components/parameters/dryRun'}
    delete:
      summary: Scales down. The host stays linked and goes back to Ready, also one that will not return.
      description: Needs a deployer if the cluster runs programs, and an admin for a control-plane node.
      operationId: removeNode
      x-bowline-role: operator
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/nodes/{id}/replace:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
      - {$ref: '#/components/parameters/dryRun'}
    post:
      summary: Another host takes the role of one that goes back to Ready.
      description: Needs a deployer if the cluster runs programs, and an admin for a control-plane node.
      operationId: replaceNode
      x-bowline-role: operator
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [by], properties: {by: {$ref: '#/components/schemas/HostId'}}}
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/nodes/{id}/restart:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
      - {$ref: '#/components/parameters/dryRun'}
    post:
      summary: A node ends what it runs and starts it again. Its data stays.
      operationId: restartNode
      x-bowline-role: operator
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/nodes/{id}/logs:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
    get:
      summary: |
        The last lines that the programs of a node have written. To follow them, ask again with the cursor of the answer.
        A control-plane node answers for every node, a worker only for itself.
      operationId: showNodeLogs
      x-bowline-role: operator
      parameters:
        - {name: lines, in: query, schema: {type: integer, minimum: 0, maximum: 1000, default: 100}}
        - {name: after, in: query, description: The cursor of an earlier answer., schema: {type: string}}
      responses:
        '200':
          description: The oldest line first.
          content: {application/json: {schema: {$ref: '#/components/schemas/LogPage'}}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/nodes/{id}/credentials:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/HostId'}}
    get:
      summary: Secrets by which you reach what a node runs, such as a kubeconfig. The audit notes who read them.
      operationId: showNodeCredentials
      x-bowline-role: deployer
      responses:
        '200':
          description: Texts by their names; none if the node has none.
          content:
            application/json:
              schema:
                type: object
                required: [credentials]
                properties:
                  credentials: {type: object, additionalProperties: {type: string}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/upgrade:
    parameters:
      - {$ref: '#/components/parameters/dryRun'}
    post:
      summary: The nodes change to another version, one after the other, and keep their data. It stops at a node that fails.
      operationId: upgradeCluster
      x-bowline-role: deployer
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [content]
              properties:
                content: {$ref: '#/components/schemas/Digest'}
                workersFirst: {type: boolean, default: false}
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/rollback:
    parameters:
      - {$ref: '#/components/parameters/dryRun'}
    post:
      summary: The nodes go back to the version before the last upgrade, one after the other.
      operationId: rollBackCluster
      x-bowline-role: deployer
      responses:
        '200': {$ref: '#/components/responses/ClusterPlan'}
        '202': {$ref: '#/components/responses/ClusterBegun'}
        default: {$ref: '#/components/responses/Problem'}
  /config:
    get:
      summary: What can be set, for the whole group and for this host, with what is set now.
      operationId: listConfig
      x-bowline-role: viewer
      responses:
        '200': {description: The group's first., content: {application/json: {schema: {$ref: '#/components/schemas/Config'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /config/journal:
    get:
      summary: |
        The last changes, the newest first; 500 of the group's and 500 of this host's at most. Of the group's there are fewer
        where their values are long; what goes beyond 1 Mi characters in all is dropped, the oldest first.
      operationId: showConfigJournal
      x-bowline-role: viewer
      responses:
        '200':
          description: The changes.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/SettingChange'}}
        default: {$ref: '#/components/responses/Problem'}
  /config/journal/{id}/revert:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
      - {$ref: '#/components/parameters/dryRun'}
    post:
      summary: Sets back what a change has set, unless it was changed again since.
      operationId: revertConfig
      x-bowline-role: admin
      responses:
        '200': {$ref: '#/components/responses/SettingOrPlan'}
        default: {$ref: '#/components/responses/Problem'}
  /config/{pid}:
    parameters:
      - {name: pid, in: path, required: true, description: Such as bowline.ntp., schema: {type: string}}
    get:
      summary: One setting; its revision is its ETag.
      operationId: showSetting
      x-bowline-role: viewer
      responses:
        '200':
          description: As it is.
          headers:
            ETag: {schema: {type: string}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Setting'}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      summary: |
        Changes a setting. Fields that are not named stay as they are, as does one that is sent as it
        was told, a masked secret among them; an empty list or null sets a field back to its default.
      operationId: changeSetting
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
        - {name: If-Match, in: header, schema: {type: string}, description: 'The ETag that was read, or * to overwrite whatever stands there. Needed, but for a dry run.'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [values]
              properties:
                values:
                  type: object
                  description: By field; a list of texts, or one text alone.
                  additionalProperties: {type: [array, string, number, 'null']}
      responses:
        '200': {$ref: '#/components/responses/SettingOrPlan'}
        '412':
          description: Somebody else has changed it since; nothing was overwritten.
          content: {application/problem+json: {schema: {$ref: '#/components/schemas/StaleSetting'}}}
        default: {$ref: '#/components/responses/Problem'}
  /audit:
    get:
      summary: |
        What was done and refused, the newest first: lines of this host, or of all hosts of the
        group that can be reached, merged by their own clocks. Where few lines fit, a page may be
        short or empty and still have a `next`.
      operationId: showAudit
      x-bowline-role: operator
      parameters:
        - {name: host, in: query, schema: {type: string, default: self}, description: 'self, all, or the id of a host.'}
        - {name: most, in: query, schema: {type: integer, minimum: 1, maximum: 1000}, description: '50 if it is not given; with jsonl all.'}
        - {name: before, in: query, schema: {type: string, format: date-time}, description: Only older lines; `next` of the page before.}
        - {name: action, in: query, schema: {type: string}, description: 'An action such as link.join, or its module: link.'}
        - {name: actor, in: query, schema: {type: string}, description: The name of who asked for it.}
        - {name: outcome, in: query, schema: {$ref: '#/components/schemas/Outcome'}}
        - {name: format, in: query, schema: {enum: [json, jsonl], default: json}, description: 'jsonl: a file with a line for each action, to the oldest that is kept or half a million; its last line is an AuditEnd, before it a problem if the log could not be read on.'}
      responses:
        '200':
          description: The lines.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AuditPage'}}
            application/jsonl: {schema: {type: string}}
        default: {$ref: '#/components/responses/Problem'}
  /audit/verify:
    get:
      summary: Whether the audit log of a host is whole.
      operationId: verifyAudit
      x-bowline-role: operator
      parameters:
        - {name: host, in: query, schema: {type: string}, description: The id of a host; this one if it is not given.}
      responses:
        '200': {description: What was found., content: {application/json: {schema: {$ref: '#/components/schemas/AuditVerdict'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /shell:
    post:
      summary: Runs one command for bin/bowline --host. Other clients use the other routes.
      description: Request and response are streams of frames that flow at the same time; ShellFrame defines them.
      operationId: runCommand
      x-bowline-role: admin
      requestBody:
        content: {application/octet-stream: {}}
      responses:
        '200':
          description: The command's output, and last its exit code.
          content: {application/octet-stream: {}}
        default: {$ref: '#/components/responses/Problem'}
  /join-tokens:
    get:
      summary: The join tokens of the group, without their secrets.
      operationId: listJoinTokens
      x-bowline-role: admin
      responses:
        '200':
          description: All that were not revoked.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/JoinToken'}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      summary: Creates a join token; its secret is shown only this once. A host that is on its own leads from then on.
      operationId: createJoinToken
      x-bowline-role: admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, hours, uses]
              properties:
                name: {type: string, pattern: '^[a-z0-9][a-z0-9-]{0,31}$'}
                hours: {type: integer, minimum: 1, maximum: 8784, description: How long it is valid.}
                uses: {type: integer, minimum: 1, maximum: 1000, description: How many hosts it can link.}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema:
                type: object
                required: [name, expiresAt, uses, yaml]
                properties:
                  name: {type: string}
                  expiresAt: {type: string, format: date-time}
                  uses: {type: integer}
                  yaml: {type: string, description: The lines to add to the bowline.yaml of each new host.}
        default: {$ref: '#/components/responses/Problem'}
  /join-tokens/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    delete:
      summary: Revokes a join token. The hosts that it has linked stay linked.
      operationId: revokeJoinToken
      x-bowline-role: admin
      responses:
        '204': {description: Revoked.}
        default: {$ref: '#/components/responses/Problem'}
  /group/aside:
    get:
      summary: What this host alone held of a group when it followed the takeover of it.
      operationId: listAside
      x-bowline-role: admin
      responses:
        '200':
          description: All of it, the newest first.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/Aside'}}
        default: {$ref: '#/components/responses/Problem'}
  /group/aside/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    delete:
      summary: Deletes what was set aside, for good.
      operationId: dropAside
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      responses:
        '200': {$ref: '#/components/responses/Plan'}
        '204': {description: Deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /health:
    get:
      summary: Whether this agent can link and hold content now; with `tags` also what its health checks find.
      operationId: showHealth
      x-bowline-role: anyone
      security: [{}, {token: []}, {session: []}]
      parameters:
        - name: tags
          in: query
          description: >-
            Names or tags of the checks to run, separated by commas; `*` for all, and a minus before those to leave out.
            It needs the role viewer.
          schema: {type: string}
      responses:
        '200':
          description: As it is.
          content: {application/json: {schema: {$ref: '#/components/schemas/Health'}}}
        '503':
          description: 'With `tags`: a check fails, the agent is not ready, or the checks cannot be run now.'
          content:
            application/json: {schema: {$ref: '#/components/schemas/Health'}}
            application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      summary: Metrics in Prometheus' text format; docs/monitoring.md lists them.
      operationId: showMetrics
      x-bowline-role: metrics
      responses:
        '200': {description: Those of a module that is away are left out., content: {text/plain: {}}}
        default: {$ref: '#/components/responses/Problem'}
  /openapi.yaml:
    get:
      summary: This document.
      operationId: showOpenapi
      x-bowline-role: anyone
      security: []
      responses:
        '200': {description: It., content: {application/yaml: {}}}
  /host/reboot:
    post:
      summary: Reboots this machine a few seconds after the answer. Needs system.apply and root.
      operationId: rebootHost
      x-bowline-role: admin
      parameters: [{$ref: '#/components/parameters/dryRun'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/PowerConfirmation'}}}
      responses:
        '200':
          description: With `dryRun`; nothing was done.
          content: {application/json: {schema: {$ref: '#/components/schemas/PowerPlan'}}}
        '202':
          description: The operating system has accepted it.
          content: {application/json: {schema: {$ref: '#/components/schemas/PowerPlan'}}}
        default: {$ref: '#/components/responses/Problem'}
  /host/poweroff:
    post:
      summary: Shuts this machine down a few seconds after the answer. Needs system.apply and root.
      operationId: powerOffHost
      x-bowline-role: admin
      parameters: [{$ref: '#/components/parameters/dryRun'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/PowerConfirmation'}}}
      responses:
        '200':
          description: With `dryRun`; nothing was done.
          content: {application/json: {schema: {$ref: '#/components/schemas/PowerPlan'}}}
        '202':
          description: The operating system has accepted it.
          content: {application/json: {schema: {$ref: '#/components/schemas/PowerPlan'}}}
        default: {$ref: '#/components/responses/Problem'}
  /alerts/test:
    post:
      summary: Sends a test from this host to the webhook and the command of the setting `bowline.alerts`, and waits for them.
      operationId: testAlerts
      x-bowline-role: admin
      responses:
        '200':
          description: One item for each receiver.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items:
                    type: array
                    items:
                      type: object
                      required: [receiver, delivered, problem]
                      properties:
                        receiver: {type: string, enum: [webhook, command]}
                        delivered: {type: boolean}
                        problem: {type: string, description: Why it was not delivered; empty if it was.}
        default: {$ref: '#/components/responses/Problem'}
  /logs/{id}:
    parameters:
      - {name: id, in: path, required: true, description: 'The id of a host, or `self`.', schema: {type: string}}
    get:
      summary: |
        The last lines of the log of an agent, with secrets hidden. To follow them, ask again with the cursor of the
        answer. A leader answers for every host, a follower only for itself.
      operationId: showLogs
      x-bowline-role: operator
      parameters:
        - {name: lines, in: query, schema: {type: integer, minimum: 0, maximum: 1000, default: 100}}
        - {name: after, in: query, description: The cursor of an earlier answer., schema: {type: string}}
      responses:
        '200':
          description: The oldest line first.
          content: {application/json: {schema: {$ref: '#/components/schemas/LogPage'}}}
        default: {$ref: '#/components/responses/Problem'}
  /host/backup:
    get:
      summary: A backup of this host, with its private key and the secrets of its group. The audit notes who made it.
      operationId: downloadBackup
      x-bowline-role: admin
      parameters:
        - {name: noContent, in: query, schema: {type: boolean, default: false}, description: Leaves the content out.}
      responses:
        '200': {description: A tar archive in gzip. It is not encrypted., content: {application/gzip: {}}}
        default: {$ref: '#/components/responses/Problem'}
  /host/restore:
    put:
      summary: |
        Makes this machine the host of a backup: `curl -T FILE`. This host must be on its own, and the host of
        the backup must not answer. A dry run needs only the first MiB.
      operationId: restoreBackup
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
      requestBody: {content: {application/octet-stream: {}}}
      responses:
        '200': {description: The plan of a dry run., content: {application/json: {schema: {$ref: '#/components/schemas/RestorePlan'}}}}
        '202':
          description: The agent restarts. Then only the users and API tokens of the backup can sign in.
          content: {application/json: {schema: {$ref: '#/components/schemas/RestorePlan'}}}
        default: {$ref: '#/components/responses/Problem'}
  /support-bundle:
    get:
      summary: Logs and state of hosts, with secrets taken out. The audit notes who made it.
      operationId: downloadSupportBundle
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/supportHost'}
      responses:
        '200': {description: Its README.txt names the hosts that did not answer., content: {application/zip: {}}}
        default: {$ref: '#/components/responses/Problem'}
  /support-bundle/plan:
    get:
      summary: What a support bundle would contain.
      operationId: planSupportBundle
      x-bowline-role: admin
      parameters:
        - {$ref: '#/components/parameters/supportHost'}
      responses:
        '200': {description: The plan., content: {application/json: {schema: {$ref: '#/components/schemas/SupportPlan'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /diagnostics/state:
    get:
      summary: |
        What this host holds as agreed by its group, the same as long as nothing was changed; no
        audit, no presence, no live token.
      operationId: showState
      x-bowline-role: admin
      responses:
        '200': {description: The state., content: {application/json: {schema: {$ref: '#/components/schemas/State'}}}}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    session: {type: apiKey, in: cookie, name: __Host-bowline-HOSTID}
  parameters:
    wait:
      name: wait
      in: query
      description: >-
        How long to wait for the end, 0s to 60s. Eight requests wait at once; others are answered at
        once and should pause for some seconds before they ask again.
      schema: {type: string, pattern: '^[0-9]{1,2}s?$'}
    dryRun:
      name: dryRun
      in: query
      description: Answers what would change and what stays, with the refusal if there is one.
      schema: {type: boolean}
    supportHost:
      name: host
      in: query
      description: The id of a host, `self` or `all`. A follower answers only for itself.
      schema: {type: string, default: self}
    brief:
      name: brief
      in: query
      description: >-
        Of the matrix of content only the rows that are not `synced`: each of its `hosts` holds all
        other `digests`. In a large group the whole matrix has thousands of rows.
      schema: {type: boolean}
    rollout:
      name: id
      in: path
      required: true
      description: 'The id of the newest rollout, or `rollout` for it whatever its id is.'
      schema: {type: string}
    digest:
      name: digest
      in: query
      description: What the digest must be; Repr-Digest and Digest with sha-256 are read too.
      schema: {$ref: '#/components/schemas/Digest'}
  requestBodies:
    Token:
      required: true
      content:
        application/json:
          schema: {type: object, required: [token], properties: {token: {type: string, description: What was pasted; the token is found in it.}}}
  responses:
    Problem:
      description: Refused, with what to do about it.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Plan:
      description: What the action would do; nothing was done.
      content: {application/json: {schema: {$ref: '#/components/schemas/Plan'}}}
    UpdatePlan:
      description: What the rollout would do; nothing was done.
      content: {application/json: {schema: {$ref: '#/components/schemas/UpdatePlan'}}}
    ClusterPlan:
      description: What the order would do; nothing was done.
      content: {application/json: {schema: {$ref: '#/components/schemas/ClusterPlan'}}}
    ClusterBegun:
      description: Begun; follow it at Location, with `wait`.
      headers:
        Location: {schema: {type: string}}
      content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}
    SettingOrPlan:
      description: The setting as it is now; with `dryRun` what the change would do.
      headers:
        ETag: {schema: {type: string}}
      content:
        application/json:
          schema: {oneOf: [{$ref: '#/components/schemas/Setting'}, {$ref: '#/components/schemas/SettingPlan'}]}
    Begun:
      description: Begun; follow it at Location.
      headers:
        Location: {schema: {type: string}}
      content: {application/json: {schema: {type: object, required: [id], properties: {id: {type: string}}}}}
  schemas:
    HostId: {type: string, pattern: '^[a-z2-7]{26}$'}
    Digest: {type: string, pattern: '^sha256:[0-9a-f]{64}$'}
    LinkStatus: {enum: [pending, in-progress, completed, failed]}
    Problem:
      type: object
      required: [type, title, status, detail, fix]
      properties:
        type: {type: string, pattern: '^urn:bowline:problem:[a-z-]+$'}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        fix: {type: string}
    Reason:
      type: object
      required: [code, title, detail, fix]
      properties:
        code: {type: string}
        title: {type: string}
        detail: {type: string}
        fix: {type: string}
    MaybeReason: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Reason'}]}
    Setup:
      type: object
      required: [needed, host, banner]
      properties:
        needed: {type: boolean}
        banner: {type: string, description: What everybody is to read before signing in; empty if there is none.}
        host:
          type: object
          required: [id, name]
          properties:
            id: {$ref: '#/components/schemas/HostId'}
            name: {type: string}
    Session:
      type: object
      required: [id, user, role, csrf]
      properties:
        id: {type: string, description: As in the list of sessions; empty for an API token.}
        user: {type: string}
        role: {enum: [viewer, operator, deployer, admin]}
        csrf: {type: string}
    OpenSession:
      type: object
      required: [id, user, source, signedInAt, usedAt]
      properties:
        id: {type: string}
        user: {type: string}
        source: {type: string, description: The IP address from which the user signed in.}
        signedInAt: {type: string, format: date-time}
        usedAt: {type: string, format: date-time}
    User:
      type: object
      required: [name, role, scope, hidesGroupUser]
      properties:
        name: {type: string}
        role: {enum: [viewer, operator, deployer, admin]}
        scope: {enum: [host, file, group], description: Where the user is kept; the file is etc/bowline.yaml.}
        hidesGroupUser: {type: boolean, description: The group has a user of this name who cannot sign in here.}
    Certificate:
      type: object
      required: [ofSite, subject, issuer, names, expiresAt, sha256, inFiles, problem]
      properties:
        ofSite: {type: boolean, description: False while the host's own key serves.}
        subject: {type: string}
        issuer: {type: string}
        names: {type: array, items: {type: string}}
        expiresAt: {type: string, format: date-time}
        sha256: {type: string}
        inFiles: {type: boolean, description: There are files in etc/tls; then only they change it.}
        problem: {$ref: '#/components/schemas/MaybeReason'}
    ApiToken:
      type: object
      required: [id, name, role, expiresAt, inFile]
      properties:
        inFile: {type: boolean, description: It is in etc/bowline.yaml and can only be revoked there.}
        id: {type: string}
        name: {type: string}
        role: {enum: [metrics, pull, viewer, operator, deployer, admin]}
        expiresAt: {type: [string, 'null'], format: date-time}
    NewApiToken:
      type: object
      required: [id, name, role, expiresAt, token]
      properties:
        id: {type: string}
        name: {type: string}
        role: {enum: [metrics, pull, viewer, operator, deployer, admin]}
        expiresAt: {type: [string, 'null'], format: date-time}
        token: {type: string}
    Cell:
      type: object
      required: [state, percent, reason, fix]
      properties:
        state: {enum: [synced, syncing, not-synced, healthy, unhealthy, unreachable, unknown]}
        percent: {type: integer, minimum: 0, maximum: 100}
        reason: {type: string}
        fix: {type: string}
    Health:
      type: object
      required: [ready, reason]
      properties:
        ready: {type: boolean}
        reason: {type: string, description: 'Why the agent is not whole, with the fix; empty if it is.'}
        healthy: {type: boolean, description: 'With `tags`: whether the agent is ready and these checks pass.'}
        checks:
          type: array
          items:
            type: object
            required: [name, tags, healthy, reason, fix]
            properties:
              name: {type: string}
              tags: {type: array, items: {type: string}}
              healthy: {type: boolean}
              reason: {type: string}
              fix: {type: string}
    Hosts:
      type: object
      required: [items, ready]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/HostRow'}}
        ready: {type: boolean}
    HostRow:
      type: object
      required: [id, name, addresses, uiPort, leader, role, status, content, health, version, lastContact, self, clock, moved, cannotUnlink, cannotForget]
      properties:
        id: {$ref: '#/components/schemas/HostId'}
        name: {type: string}
        addresses: {type: array, items: {type: string}}
        uiPort: {type: integer}
        leader: {type: boolean}
        role: {enum: [control-plane, worker, null]}
        status: {enum: [ready, in-use, deleting], description: 'deleting: In-Use (deleting), until the host has ended its part of a cluster.'}
        content: {$ref: '#/components/schemas/Cell'}
        health: {$ref: '#/components/schemas/Cell'}
        version: {type: string}
        lastContact: {type: [string, 'null'], format: date-time}
        self: {type: boolean}
        clock:
          description: How far its clock is from the leader's; null if that is not worth telling.
          type: [object, 'null']
          required: [seconds, text]
          properties:
            seconds: {type: integer, description: Ahead; negative if behind.}
            text: {type: string, description: 'For people, such as "3 hours ahead".'}
        moved: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Moved'}]}
        cannotUnlink: {$ref: '#/components/schemas/MaybeReason'}
        cannotForget: {$ref: '#/components/schemas/MaybeReason'}
    Moved:
      type: object
      required: [from, to, at]
      properties:
        from: {type: array, items: {type: string}}
        to: {type: array, items: {type: string}}
        at: {type: string, format: date-time}
    HostCheck:
      type: object
      required: [host, tries, standing]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        standing: {type: string}
        tries:
          type: array
          items:
            type: object
            required: [endpoint, millis, failed]
            properties:
              endpoint: {type: string}
              millis: {type: integer}
              failed: {$ref: '#/components/schemas/MaybeReason'}
    Changes:
      type: array
      items:
        type: object
        required: [host, what]
        properties:
          host: {type: string}
          what: {type: string}
    Plan:
      type: object
      required: [action, changes, stays, refused]
      properties:
        action: {enum: [unlink, forget, take-over, yield, stop-leading, new-identity, drop-aside]}
        changes: {$ref: '#/components/schemas/Changes'}
        stays: {type: array, items: {type: string}}
        refused: {$ref: '#/components/schemas/MaybeReason'}
    PowerConfirmation:
      type: object
      required: [name]
      properties:
        name: {type: string, description: The name of this host; another one is refused.}
    PowerPlan:
      type: object
      required: [host, delaySeconds, warnings, refused]
      properties:
        host: {type: string}
        delaySeconds: {type: integer}
        warnings: {type: array, items: {type: string}, description: What the group cannot do while this host is down.}
        refused: {$ref: '#/components/schemas/MaybeReason'}
    Token:
      type: object
      required: [text, addresses, expiresAt, leftSeconds]
      properties:
        text: {type: string}
        addresses: {type: array, items: {type: string}}
        expiresAt: {type: string, format: date-time}
        leftSeconds: {type: number}
    JoinToken:
      type: object
      required: [name, createdBy, expiresAt, uses, usesLeft, state]
      properties:
        name: {type: string}
        createdBy: {type: string}
        expiresAt: {type: string, format: date-time}
        uses: {type: integer}
        usesLeft: {type: integer}
        state: {enum: [valid, used-up, expired, not-yet-valid]}
    Leader:
      type: object
      required: [leading, token, cannotStart, cannotStop, cannotTakeOver, challenge, joining]
      properties:
        leading: {type: boolean}
        token: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Token'}]}
        cannotStart: {$ref: '#/components/schemas/MaybeReason'}
        cannotStop: {$ref: '#/components/schemas/MaybeReason'}
        cannotTakeOver: {$ref: '#/components/schemas/MaybeReason'}
        challenge: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Challenge'}]}
        joining:
          type: array
          items:
            type: object
            required: [host, name, address, status, checks, reason]
            properties:
              host: {$ref: '#/components/schemas/HostId'}
              name: {type: string}
              address: {type: string}
              status: {$ref: '#/components/schemas/LinkStatus'}
              checks: {type: array, items: {$ref: '#/components/schemas/Check'}}
              reason: {$ref: '#/components/schemas/MaybeReason'}
    Challenge:
      description: |
        Another host that has taken over this group. If cannotStart says so, no changes are accepted
        until this host follows it or takes over; else this host leads on.
      type: object
      required: [by, name, address, generation, following, members]
      properties:
        by: {$ref: '#/components/schemas/HostId'}
        name: {type: string}
        address: {type: string}
        generation: {type: integer}
        following: {type: integer}
        members: {type: integer}
    Check:
      type: object
      required: [title, detail, failed]
      properties:
        title: {type: string}
        detail: {type: string}
        failed: {$ref: '#/components/schemas/MaybeReason'}
    OperationStatus: {enum: [pending, in-progress, paused, completed, failed]}
    Operation:
      type: object
      required: [id, kind, title, status, since, ended, steps, reason, cancelling]
      properties:
        id: {type: string}
        kind: {type: string, description: 'link, update, cluster, or the own word of a plug-in.'}
        title: {type: string}
        status: {$ref: '#/components/schemas/OperationStatus'}
        since: {type: string, format: date-time}
        ended: {type: [string, 'null'], format: date-time}
        steps:
          type: array
          items:
            type: object
            required: [host, title, status, at, message]
            properties:
              host: {type: [string, 'null'], description: Whose part it is; null if not one host's alone.}
              title: {type: string}
              status: {$ref: '#/components/schemas/OperationStatus'}
              at: {type: string, format: date-time}
              message: {type: string}
        reason:
          oneOf:
            - {type: 'null'}
            - type: object
              required: [code, detail, fix]
              properties:
                code: {type: string, description: 'The named cause, such as token-expired; empty if it has no name.'}
                detail: {type: string}
                fix: {type: string}
        cancelling: {type: [string, 'null'], description: What DELETE would do; null if it cannot be cancelled.}
    LinkOperation:
      type: object
      required: [id, leader, status, steps, reason]
      properties:
        id: {type: string}
        leader: {type: string, description: Its name; its address until that is known.}
        status: {$ref: '#/components/schemas/LinkStatus'}
        steps:
          type: array
          items:
            type: object
            required: [title, status, at]
            properties:
              title: {type: string}
              status: {$ref: '#/components/schemas/LinkStatus'}
              at: {type: string, format: date-time}
        reason: {$ref: '#/components/schemas/MaybeReason'}
    Link:
      type: object
      required: [follower, leader, cannotLink, cannotUnlink, leaderLostSeconds, last, operations]
      properties:
        follower: {type: boolean}
        leader: {type: [string, 'null']}
        cannotLink: {$ref: '#/components/schemas/MaybeReason'}
        cannotUnlink: {$ref: '#/components/schemas/MaybeReason'}
        leaderLostSeconds: {type: [integer, 'null']}
        last: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/LinkOperation'}]}
        operations: {type: array, items: {$ref: '#/components/schemas/LinkOperation'}}
    Transports:
      type: object
      required: [offered, preferred, hosts]
      properties:
        offered: {type: array, items: {type: string}}
        preferred: {type: string, description: This host dials over it where the other host offers it too.}
        hosts:
          type: array
          description: Those with which channels are open now, whoever dialled.
          items:
            type: object
            required: [host, transports]
            properties:
              host: {$ref: '#/components/schemas/HostId'}
              transports: {type: array, items: {type: string}, minItems: 1}
    LinkPreview:
      type: object
      required: [leader, leaderName, leaderAddress, groupId, members, leftSeconds, passed, checks, brings, givesWay]
      properties:
        leader: {$ref: '#/components/schemas/HostId'}
        leaderName: {type: string}
        leaderAddress: {type: string}
        groupId: {type: string}
        members: {type: integer}
        leftSeconds: {type: number}
        passed: {type: boolean}
        checks: {type: array, items: {$ref: '#/components/schemas/Check'}}
        brings: {type: array, items: {type: string}}
        givesWay: {type: array, items: {type: string}}
    ContentItem:
      type: object
      required: [digest, name, revision, size, kind, addedBy, addedOn, addedAt, images]
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        name: {type: string}
        revision: {type: integer}
        size: {type: integer}
        kind: {enum: [agent, provider, image, chart, manifest, artifact, file]}
        addedBy: {type: string}
        addedOn: {$ref: '#/components/schemas/HostId'}
        addedAt: {type: string, format: date-time}
        images: {type: array, items: {$ref: '#/components/schemas/Image'}}
        note: {type: string, description: Why it is only a file although it looks like images or a provider. Usually absent.}
    Image:
      type: object
      required: [names, digest, platforms, size, converted]
      properties:
        names: {type: array, items: {type: string}, description: 'Each with its registry, such as docker.io/library/nginx:1.27.'}
        digest: {$ref: '#/components/schemas/Digest'}
        platforms: {type: array, items: {type: string}, description: None for an artifact.}
        size: {type: integer}
        converted: {type: boolean, description: 'The archive has no manifests, so the digest is not that of the original registry.'}
    ImageSharings:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [image, shared]
            properties:
              image: {$ref: '#/components/schemas/Image'}
              shared: {type: integer, description: Bytes that another image on this host has too.}
    Registry:
      type: object
      required: [address, problem, writable, mirrors]
      properties:
        address: {type: string, description: Where engines on this host pull.}
        problem: {type: [string, 'null'], description: Why it does not listen.}
        writable: {type: boolean, description: Whether system.apply allows to write the files.}
        mirrors: {type: array, items: {$ref: '#/components/schemas/Mirror'}}
    Mirror:
      type: object
      required: [engine, path, text, note]
      properties:
        engine: {enum: [podman, containerd, k3s, rke2, docker]}
        path: {type: string}
        text: {type: string}
        note: {type: string}
    TakenItem:
      type: object
      required: [digest, name, revision, size, kind, addedBy, addedOn, addedAt, images, noSpaceOn]
      properties:
        images: {type: array, items: {$ref: '#/components/schemas/Image'}}
        note: {type: string, description: Why it is only a file although it looks like images or a provider. Usually absent.}
        digest: {$ref: '#/components/schemas/Digest'}
        name: {type: string}
        revision: {type: integer}
        size: {type: integer}
        kind: {enum: [agent, provider, image, chart, manifest, artifact, file]}
        addedBy: {type: string}
        addedOn: {$ref: '#/components/schemas/HostId'}
        addedAt: {type: string, format: date-time}
        noSpaceOn: {type: array, items: {$ref: '#/components/schemas/Shortage'}}
    Shortage:
      description: A host on which a file will not fit until something is freed there; in bytes.
      type: object
      required: [host, name, needed, free]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        name: {type: string}
        needed: {type: integer}
        free: {type: integer}
    SyncRow:
      type: object
      required: [host, digest, state, percent, bytesLeft, source, bytesPerSecond, reason, fix]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        digest: {$ref: '#/components/schemas/Digest'}
        state: {enum: [synced, syncing, not-synced]}
        percent: {type: integer}
        bytesLeft: {type: integer}
        source: {type: string}
        bytesPerSecond: {type: integer}
        reason: {type: string}
        fix: {type: string}
    Contents:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ContentItem'}}
    Sync:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SyncRow'}}
        hosts: {type: array, items: {$ref: '#/components/schemas/HostId'}, description: With `brief` alone.}
        digests: {type: array, items: {$ref: '#/components/schemas/Digest'}, description: With `brief` alone.}
    Snapshot:
      type: object
      description: A subject is left out while its module is away.
      properties:
        hosts: {$ref: '#/components/schemas/Hosts'}
        leader: {$ref: '#/components/schemas/Leader'}
        link: {$ref: '#/components/schemas/Link'}
        content: {$ref: '#/components/schemas/Contents'}
        sync: {$ref: '#/components/schemas/Sync'}
        aside: {$ref: '#/components/schemas/AsideRows'}
        updates: {$ref: '#/components/schemas/Updates'}
        cluster: {$ref: '#/components/schemas/Cluster'}
        config: {$ref: '#/components/schemas/Config'}
    Actor:
      type: object
      required: [name, via]
      properties:
        name: {type: string}
        via: {type: string}
    Outcome: {enum: [done, refused, failed]}
    AuditPage:
      type: object
      required: [items, next, missing]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AuditLine'}}
        next: {type: [string, 'null'], format: date-time, description: Ask with it as `before` to go on; null if there are no more.}
        missing:
          type: object
          description: Hosts whose lines are not in it, by id, each with the cause.
          additionalProperties: {type: string}
    AuditEnd:
      type: object
      description: The last line of an audit file; a file without it was cut.
      required: [missing, next]
      properties:
        missing:
          type: object
          description: Hosts some of whose lines are not in the file, by id, each with the cause.
          additionalProperties: {type: string}
        next: {type: [string, 'null'], format: date-time, description: Ask with it as `before` to go on; null if there are no more.}
    AuditLine:
      type: object
      required: [host, number, time, event, hash]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        number: {type: integer, minimum: 1}
        time: {type: string, format: date-time, description: 'By that host''s clock.'}
        event:
          type: object
          required: [actor, action, subject, outcome, cause, detail]
          properties:
            actor: {$ref: '#/components/schemas/Actor'}
            action: {type: string, description: 'Module and verb, such as link.join.'}
            subject: {type: string}
            outcome: {$ref: '#/components/schemas/Outcome'}
            cause: {type: string, description: The problem's name; empty if it was done.}
            detail: {type: string}
        hash: {type: string, pattern: '^[0-9a-f]{64}$'}
    AuditVerdict:
      type: object
      required: [host, first, last, head, faults]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        first: {type: integer}
        last: {type: integer}
        head: {type: string}
        faults: {type: array, items: {type: string}}
    Aside:
      type: object
      required: [id, group, generation, successor, time, count, items]
      properties:
        id: {type: string}
        group: {type: string}
        generation: {type: integer}
        successor: {type: string, description: The group that was followed instead.}
        time: {type: string, format: date-time}
        count: {type: integer, description: Of the items.}
        items:
          type: array
          items:
            type: object
            required: [what, slice, key, value, revision, actor, host, time]
            properties:
              what: {enum: [put, admitted, expelled]}
              slice: {type: string}
              key: {type: string}
              value: {description: As its module wrote it; null for a host that was taken out.}
              revision: {type: integer}
              actor: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Actor'}]}
              host: {type: [string, 'null']}
              time: {type: [string, 'null'], format: date-time}
    AsideRows:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [id, group, generation, successor, time, count]
            properties:
              id: {type: string}
              group: {type: string}
              generation: {type: integer}
              successor: {type: string}
              time: {type: string, format: date-time}
              count: {type: integer, description: Of what was set aside.}
    Grade: {enum: [hot, warm, cold]}
    Versions: {type: object, description: By feature., additionalProperties: {type: string}}
    Part:
      type: object
      description: A feature of a release.
      required: [feature, version, replaces, now, grade]
      properties:
        feature: {type: string}
        version: {type: string}
        replaces: {type: [string, 'null'], description: The feature whose place it takes.}
        now: {type: [string, 'null'], description: The version that this host has.}
        grade: {$ref: '#/components/schemas/Grade'}
    Release:
      type: object
      required: [digest, name, version, sequence, wayBack, signedBy, keys, parts, refused]
      properties:
        digest: {$ref: '#/components/schemas/Digest'}
        name: {type: string}
        version: {type: string}
        sequence: {type: integer}
        wayBack: {type: boolean}
        signedBy: {type: [string, 'null'], description: The publisher on this host whose signature is valid.}
        keys: {type: array, items: {type: string}, description: That it claims to be signed with.}
        parts: {type: array, items: {$ref: '#/components/schemas/Part'}}
        refused: {$ref: '#/components/schemas/MaybeReason'}
    UpdatePlan:
      type: object
      required: [title, parts, grade, steps, stays, refused]
      properties:
        title: {type: string}
        parts: {type: array, items: {$ref: '#/components/schemas/Part'}}
        grade: {$ref: '#/components/schemas/Grade'}
        steps:
          type: array
          items:
            type: object
            required: [host, name, wave, note]
            properties:
              host: {$ref: '#/components/schemas/HostId'}
              name: {type: string}
              wave: {type: integer, minimum: 0}
              note: {type: [string, 'null']}
        stays: {type: array, items: {type: string}}
        refused: {$ref: '#/components/schemas/MaybeReason'}
    Rollout:
      type: object
      required: [id, release, title, state, reason, orderedBy, orderedAt, lanes]
      properties:
        id: {type: string}
        release: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Digest'}], description: Null if it leads back.}
        title: {type: string}
        state: {enum: [running, paused, stopped, done, ended]}
        reason: {type: [string, 'null']}
        orderedBy: {$ref: '#/components/schemas/Actor'}
        orderedAt: {type: string, format: date-time}
        lanes: {type: array, items: {$ref: '#/components/schemas/Lane'}}
    Lane:
      type: object
      required: [host, name, wave, state, reason, since]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        name: {type: string}
        wave: {type: integer, minimum: 0, description: 0 for the canary.}
        state: {enum: [waiting, away, staging, installing, done, returned, refused]}
        reason: {type: [string, 'null']}
        since: {type: string, format: date-time}
    Updates:
      type: object
      required: [wanted, releases, rollout, publishers, frozen, cannotOrder, hosts, history]
      properties:
        wanted: {$ref: '#/components/schemas/Versions'}
        releases: {type: array, items: {$ref: '#/components/schemas/Release'}}
        rollout: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Rollout'}]}
        publishers:
          type: array
          items:
            type: object
            required: [name, key]
            properties:
              name: {type: string}
              key: {type: string}
        frozen:
          oneOf:
            - {type: 'null'}
            - type: object
              required: [by, at, reason]
              properties:
                by: {$ref: '#/components/schemas/Actor'}
                at: {type: string, format: date-time}
                reason: {type: string}
        cannotOrder: {$ref: '#/components/schemas/MaybeReason'}
        hosts:
          type: array
          items:
            type: object
            required: [host, name, product, beyond, upToDate, reason]
            properties:
              host: {$ref: '#/components/schemas/HostId'}
              name: {type: string}
              product: {type: string}
              beyond: {$ref: '#/components/schemas/Versions'}
              upToDate: {type: [boolean, 'null']}
              reason: {type: [string, 'null']}
        history:
          type: array
          items:
            type: object
            required: [number, title, signedBy, orderedBy, at, outcome]
            properties:
              number: {type: integer}
              title: {type: string}
              signedBy: {type: array, items: {type: string}, description: Ids of keys.}
              orderedBy: {$ref: '#/components/schemas/Actor'}
              at: {type: string, format: date-time}
              outcome: {type: string, description: Empty while it goes on.}
    Config:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Setting'}}
    Scope: {enum: [group, host], description: The same on every host of the group, or this host's own.}
    Texts: {type: array, items: {type: string}}
    Values: {type: object, description: 'By field; secrets are masked.', additionalProperties: {$ref: '#/components/schemas/Texts'}}
    Setting:
      type: object
      required: [pid, name, help, scope, fields, values, revision, cannotChange, hosts]
      properties:
        pid: {type: string}
        name: {type: string}
        help: {type: string}
        scope: {$ref: '#/components/schemas/Scope'}
        fields: {type: array, items: {$ref: '#/components/schemas/SettingField'}}
        values: {$ref: '#/components/schemas/Values'}
        revision: {type: integer, minimum: 0}
        cannotChange: {$ref: '#/components/schemas/MaybeReason'}
        hosts: {type: array, items: {$ref: '#/components/schemas/SettingOnHost'}}
    SettingOnHost:
      type: object
      required: [host, name, state, reason, fix]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        name: {type: string}
        state: {enum: [applied, kept, pending, failed], description: 'Kept: the host knows it, but is not to touch its operating system, or does not know how.'}
        reason: {type: string}
        fix: {type: string}
    SettingField:
      type: object
      required: [id, name, help, type, many, options, min, max, defaults, fixed]
      properties:
        id: {type: string}
        name: {type: string}
        help: {type: string}
        type: {enum: [text, number, secret]}
        many: {type: boolean, description: Whether it takes several values.}
        options:
          type: array
          items:
            type: object
            required: [value, name]
            properties:
              value: {type: string}
              name: {type: string}
        min: {type: [integer, 'null'], description: Of a number; the fewest characters of a text.}
        max: {type: [integer, 'null']}
        defaults: {$ref: '#/components/schemas/Texts'}
        fixed: {type: [string, 'null'], description: 'Why it is only shown, and where to change it.'}
    FieldChange:
      type: object
      required: [field, name, from, to]
      properties:
        field: {type: string}
        name: {type: string}
        from: {$ref: '#/components/schemas/Texts'}
        to: {$ref: '#/components/schemas/Texts'}
    SettingChange:
      type: object
      required: [id, pid, name, scope, fields, actor, host, hostName, time, cannotRevert, hosts]
      properties:
        id: {type: string}
        pid: {type: string}
        name: {type: string}
        scope: {$ref: '#/components/schemas/Scope'}
        fields: {type: array, items: {$ref: '#/components/schemas/FieldChange'}}
        actor: {$ref: '#/components/schemas/Actor'}
        host: {$ref: '#/components/schemas/HostId'}
        hostName: {type: string}
        time: {type: string, format: date-time}
        cannotRevert: {$ref: '#/components/schemas/MaybeReason'}
        hosts:
          description: How each host stands with it; empty if the setting was changed again since.
          type: array
          items: {$ref: '#/components/schemas/SettingOnHost'}
    SettingPlan:
      type: object
      required: [pid, name, revision, fields, hosts, refused]
      properties:
        pid: {type: string}
        name: {type: string}
        revision: {type: integer, minimum: 0}
        fields: {type: array, items: {$ref: '#/components/schemas/FieldChange'}}
        hosts: {type: array, items: {type: string}}
        refused: {$ref: '#/components/schemas/MaybeReason'}
    StaleSetting:
      type: object
      description: A problem with both versions.
      required: [type, title, status, detail, fix, current, wanted]
      properties:
        type: {const: 'urn:bowline:problem:stale-revision'}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        fix: {type: string}
        current: {$ref: '#/components/schemas/Setting'}
        wanted: {$ref: '#/components/schemas/Values'}
    Inventory:
      type: object
      required: [bundles]
      properties:
        bundles:
          type: array
          items:
            type: object
            required: [id, symbolicName, version, state, ours, components]
            properties:
              id: {type: integer}
              symbolicName: {type: string}
              version: {type: string}
              state: {type: string}
              ours: {type: boolean}
              components:
                type: array
                items:
                  type: object
                  required: [name, state, reason]
                  properties:
                    name: {type: string}
                    state: {enum: [active, satisfied, unsatisfied, failed, disabled]}
                    reason: {type: string}
    NodeRole: {enum: [control-plane, worker]}
    NodeRequest:
      type: object
      description: A host that is to take part; each host once.
      required: [host, role]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        role: {$ref: '#/components/schemas/NodeRole'}
    ClusterPlan:
      type: object
      required: [changes, stays, warnings, missing, refused]
      properties:
        changes: {$ref: '#/components/schemas/Changes'}
        stays: {type: array, items: {type: string}}
        warnings: {type: array, items: {type: string}, description: What it costs; they forbid nothing.}
        missing:
          type: array
          description: All that has to be otherwise first.
          items:
            type: object
            required: [host, reason]
            properties:
              host: {type: string, description: Its name; empty if it is about the whole order.}
              reason: {$ref: '#/components/schemas/Reason'}
        refused: {$ref: '#/components/schemas/MaybeReason', description: The first of what is missing.}
    Cluster:
      type: object
      required: [cluster, hosts, providers, cannotCreate, cannotChange, cannotDelete]
      properties:
        cluster: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/RunningCluster'}]}
        hosts:
          type: array
          description: Linked hosts without a role.
          items:
            type: object
            required: [host, name, address, self, unfit]
            properties:
              host: {$ref: '#/components/schemas/HostId'}
              name: {type: string}
              address: {type: string}
              self: {type: boolean}
              unfit: {$ref: '#/components/schemas/MaybeReason'}
        providers:
          type: array
          description: What a new cluster could run.
          items:
            type: object
            required: [driver, content, title, unfit]
            properties:
              driver: {type: string}
              content: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Digest'}]}
              title: {type: string}
              unfit: {$ref: '#/components/schemas/MaybeReason'}
        cannotCreate: {$ref: '#/components/schemas/MaybeReason'}
        cannotChange: {$ref: '#/components/schemas/MaybeReason'}
        cannotDelete: {$ref: '#/components/schemas/MaybeReason'}
    RunningCluster:
      type: object
      required: [id, name, state, provider, driver, content, by, since, warning, nodes]
      properties:
        id: {type: string}
        name: {type: string}
        state: {enum: [forming, running, scaling, upgrading, upgrade-stopped, deleting]}
        provider: {type: string, description: What its roles run, for people.}
        driver: {type: string}
        content: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Digest'}]}
        previous: {type: [string, 'null'], description: The version to which a rollback goes.}
        by: {$ref: '#/components/schemas/HostId', description: 'The host that created it, or that deletes it.'}
        since: {type: string, format: date-time}
        warning: {type: string, description: What an even number of control-plane nodes costs; empty if it is odd.}
        nodes: {type: array, items: {$ref: '#/components/schemas/Node'}}
    Node:
      type: object
      required: [host, name, address, role, state, reason, fix, facts, deciding, cannotRemove]
      properties:
        host: {$ref: '#/components/schemas/HostId'}
        name: {type: string}
        address: {type: string}
        role: {$ref: '#/components/schemas/NodeRole'}
        state: {enum: [waiting, joining, starting, upgrading, running, failed, away, leaving]}
        reason: {type: string}
        fix: {type: string}
        facts: {type: object, description: 'What its role publishes, such as the address of a service.', additionalProperties: {type: string}}
        outdated: {type: [string, 'null'], description: The version that it runs until its turn in an upgrade.}
        deciding: {type: boolean, description: Whether it takes part in decisions already.}
        cannotRemove: {$ref: '#/components/schemas/MaybeReason'}
    RestorePlan:
      type: object
      required: [host, name, time, effects, refused]
      properties:
        host: {type: string, description: The id that this machine gets.}
        name: {type: string, description: The name of that host when the backup was made.}
        time: {type: string, format: date-time, description: When the backup was made.}
        effects: {type: array, items: {type: string}, description: 'What the restore does, for people.'}
        refused: {$ref: '#/components/schemas/MaybeReason'}
    SupportPlan:
      type: object
      required: [hosts, missing, parts, privacy]
      properties:
        hosts: {type: array, items: {type: string}, description: The names of the hosts that will be asked.}
        missing: {type: array, items: {type: string}, description: 'The other hosts, each with the reason.'}
        parts:
          type: array
          description: The files of each host.
          items:
            type: object
            required: [file, content]
            properties:
              file: {type: string}
              content: {type: string}
        privacy: {type: string, description: 'What is taken out, and what stays.'}
    LogPage:
      type: object
      required: [lines, cursor]
      properties:
        lines: {type: array, items: {type: string}}
        cursor: {type: string, description: Asks for the lines that follow these.}
    State:
      type: object
      required: [identity, group, slices]
      properties:
        identity: {$ref: '#/components/schemas/HostId'}
        group:
          type: object
          required: [id, generation, leader, voters, roles, members]
          properties:
            id: {type: string}
            generation: {type: integer}
            leader: {type: boolean}
            voters: {type: array, items: {$ref: '#/components/schemas/HostId'}}
            roles: {type: object, description: By id., additionalProperties: {enum: [leader, follower]}}
            members: {type: array, items: {type: object}}
        slices: {type: object, description: 'By name, then by key.', additionalProperties: {type: object}}
