using System.Security.Cryptography;
using Confluent.Kafka;

namespace GitOpsKafka.Cli.Run.Broker;

/// <summary>Handles the requests that a client may send before it is authenticated with SASL/PLAIN.</summary>
internal static class BrokerLogin
{
    public const string Mechanism = "PLAIN";
    public const string User = "gitopskafka";

    /// <returns>Whether the client is authenticated, or null if the login continues.</returns>
    /// <exception cref="IOException">The request is not part of a login.</exception>
    public static bool? Handle(BrokerExchange exchange, string password)
    {
        switch (exchange.Api)
        {
            case BrokerApi.ApiVersions:
                ListVersions(exchange);
                return null;
            case BrokerApi.SaslHandshake:
                var code = exchange.ReadText() == Mechanism ? ErrorCode.NoError : ErrorCode.UnsupportedSaslMechanism;
                exchange.Code(code).Int32(1).Text(Mechanism);
                return null;
            case BrokerApi.SaslAuthenticate:
                var expected = Encoding.UTF8.GetBytes($"\0{User}\0{password}");
                var isValid = CryptographicOperations.FixedTimeEquals(exchange.ReadBytes(), expected);
                exchange.Code(isValid ? ErrorCode.NoError : ErrorCode.SaslAuthenticationFailed);
                exchange.Text(isValid ? null : "invalid password; run as the user who started the broker").Bytes([]);
                return isValid;
            default:
                throw new IOException($"{exchange.Api} requires authentication");
        }
    }

    private static void ListVersions(BrokerExchange exchange)
    {
        var apis = Enum.GetValues<BrokerApi>();
        // After this error, a client repeats the request with version 0.
        exchange.Code(exchange.IsSupported ? ErrorCode.NoError : ErrorCode.UnsupportedVersion).Int32(apis.Length);
        // librdkafka uses the highest version, but enables some features only if the range includes version 0.
        foreach (var api in apis)
            exchange.Int16((int)api).Int16(0).Int16(BrokerExchange.VersionOf(api));
    }
}
