using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Checks that neither the kubelet nor a script interprets text from a manifest.</summary>
public sealed class LiteralTextTests
{
    [Theory]
    [InlineData("$(POD_NAME)", "$$(POD_NAME)")]
    [InlineData("a$$b$", "a$$$$b$$")]
    [InlineData("^orders$ costs $5", "^orders$ costs $5")]
    public void Karapace_value_is_escaped_only_if_the_kubelet_would_change_it(string value, string rendered)
    {
        var registry = RegistrySamples.Shop.With(spec => spec with { Config = Samples.Config(("log_format", value)) });
        var identity = KarapaceIdentity.Of(registry)!;
        var related = new KarapaceRelatedResources(Clusters.Orders());

        var statefulSet = KarapacePods.StatefulSet(identity, related, related.ListenerFor(identity)!).ToNode();

        var variables = statefulSet["spec"]!["template"]!["spec"]!["containers"]![0]!["env"]!
            .AsArray()
            .ToDictionary(variable => (string)variable!["name"]!, variable => (string?)variable!["value"]);
        Assert.Equal(rendered, variables["KARAPACE_LOG_FORMAT"]);
        Assert.Equal("$(POD_NAME)", variables["KARAPACE_CLIENT_ID"]);
    }

    [Fact]
    public void Escaping_a_placeholder_does_not_change_the_hash_that_restarts_nodes()
    {
        var orders = Clusters.Orders();
        var cluster = orders with { Spec = orders.Spec with { Config = Samples.Config(("audit.tag", "@POD@")) } };
        var brokers = new ClusterIdentity(cluster, Clusters.Uid).Brokers;

        Assert.Contains("\naudit.tag=\\u0040POD\\u0040\n", ServerProperties.Render(brokers), StringComparison.Ordinal);
        Assert.Contains("\naudit.tag=@POD@\n", ServerProperties.ForConfigHash(brokers), StringComparison.Ordinal);
    }
}
