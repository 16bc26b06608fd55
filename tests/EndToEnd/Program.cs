using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Runs a single Kafka client, for tests that need one in another network namespace. The tests themselves run with
/// <c>dotnet test</c>.
/// </summary>
internal static class Program
{
    /// <summary>Reads the client configuration as JSON from standard input and runs a round trip.</summary>
    /// <param name="arguments">The topic and the number of records.</param>
    private static async Task Main(string[] arguments)
    {
        var settings = JsonSerializer.Deserialize<Dictionary<string, string>>(await Console.In.ReadToEndAsync())!;
        await Traffic.AssertRoundTripAsync(
            new ClientConfig(settings),
            arguments[0],
            int.Parse(arguments[1], CultureInfo.InvariantCulture)
        );
    }
}
