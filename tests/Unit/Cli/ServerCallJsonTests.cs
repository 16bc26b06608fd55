using GitOpsKafka.Cli.Demo.Remote;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class ServerCallJsonTests
{
    [Fact]
    public void Known_and_unknown_values_keep_their_types()
    {
        Observed<long>[] sent = [new Observed<long>.Known(0), new Observed<long>.Unknown("the broker is offline")];

        var json = JsonSerializer.Serialize(sent, ServerCallJson.Options);

        Assert.Equal(sent, JsonSerializer.Deserialize<Observed<long>[]>(json, ServerCallJson.Options));
    }
}
