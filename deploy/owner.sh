# Run by the container `owner` of compose.yaml: a command of manage.py, once the database answers.
set -e
timeout 120 sh -c 'until pg_isready --quiet --host database; do sleep 1; done' || { echo "The database doesn't answer." >&2; exit 1; }
python manage.py "$@"
case "$1" in
    migrate | restore)
        python manage.py grant portal
        chown --recursive portal:portal "$MEDIA_ROOT"
        ;;
esac
