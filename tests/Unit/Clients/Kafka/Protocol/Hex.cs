namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>Helpers for requests and responses that tests write as hexadecimal bytes. Whitespace is ignored.</summary>
internal static class Hex
{
    public static byte[] Bytes(string hex) =>
        Convert.FromHexString(string.Concat(hex.Where(character => !char.IsWhiteSpace(character))));

    public static void AssertBytes(string expected, byte[] actual) =>
        Assert.Equal(Convert.ToHexStringLower(Bytes(expected)), Convert.ToHexStringLower(actual));
}
