import socket

from tests.ports import free_port


def test_a_port_is_handed_out_once_and_is_not_one_that_the_system_hands_out():
    ports = [free_port() for _ in range(500)]
    with socket.socket() as outgoing:
        outgoing.bind(("127.0.0.1", 0))
        assert max(ports) < 32_768 <= outgoing.getsockname()[1]
    assert len(set(ports)) == 500
