# The portal in containers: deploy/README.md says how. A proxy with a certificate stands before port 8000.
x-portal: &portal
  image: portal
  build: {context: .., dockerfile: deploy/Containerfile}
  restart: unless-stopped
  env_file: portal.env
  environment: &settings
    DATABASE_URL: postgres://portal:${PORTAL_PASSWORD:?}@database/portal
    REDIS_URL: redis://broker:6379/0
    MEDIA_ROOT: /var/lib/portal/media
  volumes: ["files:/var/lib/portal"]
  depends_on:
    migrate: {condition: service_completed_successfully}

x-owner: &owner
  <<: *portal
  restart: "no"
  environment:
    <<: *settings
    DATABASE_URL: postgres://portal_owner:${OWNER_PASSWORD:?}@database/portal

services:
  web:
    <<: *portal
    ports: ["127.0.0.1:8000:8000"]
  worker:
    <<: *portal
    command: celery --app config worker --concurrency 2 --loglevel INFO
    stop_signal: SIGQUIT
    stop_grace_period: 60s
  beat:
    <<: *portal
    command: celery --app config beat --loglevel INFO --pidfile= --schedule /var/lib/portal/beat-schedule

  migrate:
    <<: *owner
    command: sh -c "python manage.py migrate --no-input && python manage.py grant portal"
    depends_on:
      database: {condition: service_healthy}
  backup:
    <<: *owner
    profiles: [backup]
    user: root
    command: python manage.py backup /var/backups/portal
    volumes: ["files:/var/lib/portal", "./backups:/var/backups/portal"]
  retention:
    <<: *owner
    profiles: [retention]
    command: python manage.py retention --apply

  database:
    # The version of the client in the image, which writes the backups.
    image: docker.io/library/postgres:15
    restart: unless-stopped
    environment:
      POSTGRES_USER: portal_owner
      POSTGRES_PASSWORD: ${OWNER_PASSWORD:?}
      POSTGRES_DB: portal
      PORTAL_PASSWORD: ${PORTAL_PASSWORD:?}
    volumes:
      - database:/var/lib/postgresql/data
      - ./accounts.sh:/docker-entrypoint-initdb.d/accounts.sh:ro
    healthcheck: {test: pg_isready --username portal_owner --dbname portal, interval: 2s, retries: 60}
  broker:
    image: docker.io/valkey/valkey:8
    restart: unless-stopped
    command: valkey-server --appendonly yes
    volumes: ["broker:/data"]

volumes: {database: , files: , broker: }
