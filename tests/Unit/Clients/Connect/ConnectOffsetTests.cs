using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Connect;

public sealed class ConnectOffsetTests
{
    [Theory]
    [InlineData(400, "RefusedByKafka", true)]
    [InlineData(500, "OffsetChangeFailed", false)]
    [InlineData(503, "KafkaUnreachable", false)]
    public async Task Rejected_offsets_are_distinguished_from_an_outage(int status, string reason, bool isFinal)
    {
        var shop = ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop");
        var error = $$"""{"error_code":{{status}},"message":"The position must be a number"}""";
        await using var connect = await ApiServerFake.StartAsync((200, "{}"), (200, "[]"), (status, error));
        var options = new KafkaAdminOptions { Bootstrap = { [shop.ToString()] = connect.Address } };
        using var connects = new ConnectApis(Options.Create(options));

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            connects.For(shop).ChangeOffsetsAsync("orders", [], default)
        );

        Assert.Equal((reason, isFinal), (ExternalReasons.Of(failure), failure.IsRejection));
    }
}
