using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class ProducerSettingsTests
{
    [Theory]
    [InlineData("compression.type", "zstd", "compression.codec")]
    [InlineData("compression.codec", "none", "compression.type")]
    [InlineData("linger.ms", "20", "queue.buffering.max.ms")]
    [InlineData("queue.buffering.max.ms", "20", "linger.ms")]
    public void Configured_value_replaces_the_default(string name, string value, string alias)
    {
        var settings = Settings(new() { [name] = value });

        Assert.Equal(value, settings[name]);
        Assert.False(settings.ContainsKey(alias));
    }

    [Fact]
    public void Compression_defaults_to_lz4() => Assert.Equal("lz4", Settings([])["compression.type"]);

    [Fact]
    public void Configured_value_cannot_weaken_ordering()
    {
        var settings = Settings(
            new() { ["max.in.flight.requests.per.connection"] = "5", ["enable.gapless.guarantee"] = "false" }
        );

        Assert.Equal(("1", "true"), (settings["max.in.flight"], settings["enable.gapless.guarantee"]));
        Assert.False(settings.ContainsKey("max.in.flight.requests.per.connection"));
    }

    private static Dictionary<string, string> Settings(Dictionary<string, string> configured) =>
        ProducerSettings.Build(new BusOptions(), configured, isBatching: true, NullLogger.Instance);
}
