# The portal in containers: deploy/README.md says how. A proxy with a certificate stands before port 8000.
# Debian 12's podman-compose ignores profiles and the conditions of depends_on, so nothing here relies on them.
x-portal: &portal
  image: portal
  # After a reboot, podman starts only those that say "always".
  restart: always
  env_file: portal.env
  environment: &settings
    DATABASE_URL: postgres://portal:${PORTAL_PASSWORD:?Put it in .env}@database/portal
    REDIS_URL: redis://:${BROKER_PASSWORD:?Put it in .env}@broker:6379/0
    MEDIA_ROOT: /var/lib/portal/media
  volumes: ["files:/var/lib/portal"]
  depends_on: [database, broker]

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

  # Runs a command of manage.py as the owner of the tables: podman-compose run --rm --no-deps owner migrate
  owner:
    <<: *portal
    restart: "no"
    user: root
    entrypoint: [sh, deploy/owner.sh]
    command: [check]
    environment:
      <<: *settings
      DATABASE_URL: postgres://portal_owner:${OWNER_PASSWORD:?Put it in .env}@database/portal
    volumes: ["files:/var/lib/portal", "./backups:/var/backups/portal"]

  database:
    # The version of the client in the image, which writes the backups.
    image: docker.io/library/postgres:15
    restart: always
    environment:
      POSTGRES_USER: portal_owner
      POSTGRES_PASSWORD: ${OWNER_PASSWORD:?Put it in .env}
      POSTGRES_DB: portal
      PORTAL_PASSWORD: ${PORTAL_PASSWORD:?Put it in .env}
    volumes:
      - database:/var/lib/postgresql/data
      - ./accounts.sh:/docker-entrypoint-initdb.d/accounts.sh:ro
  broker:
    image: docker.io/valkey/valkey:8
    restart: always
    command: [valkey-server, --appendonly, "yes", --requirepass, "${BROKER_PASSWORD:?Put it in .env}"]
    volumes: ["broker:/data"]

volumes: {database: , files: , broker: }
