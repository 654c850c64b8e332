from tests.ports import free_port


def test_a_port_is_handed_out_once_and_is_not_one_that_the_system_hands_out():
    ports = [free_port() for _ in range(500)]
    assert max(ports) < 32_768
    assert len(set(ports)) == 500
