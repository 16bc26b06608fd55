using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Registries;

public sealed class RegistryConnectionFactoryTests
{
    /// <summary>
    /// Otherwise a redirect could turn the deletion of a subject into the deletion of another tenant's connector.
    /// </summary>
    [Fact]
    public async Task Client_does_not_follow_a_redirect_from_the_registry()
    {
        await using var registry = await ApiServerFake.StartRedirectingAsync("/connectors/payments");
        var shop = World.Registry();
        var kubernetes = new SimulatedKubernetes(new FakeTimeProvider(), new Random(1));
        await kubernetes.ApplyAsync(shop.Manifest, new ApplyOptions(MetadataKeys.FieldManager), CancellationToken.None);
        var factory = new RegistryConnectionFactory(
            kubernetes,
            new KafkaAdminOptions { Registries = { [shop.Key.ToString()] = registry.Address } }
        );

        using var client = await factory.ConnectAsync(shop.Key, CancellationToken.None);
        using var response = await client.DeleteAsync(
            new Uri("subjects/orders-value", UriKind.Relative),
            CancellationToken.None
        );

        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        Assert.Equal("/subjects/orders-value", Assert.Single(registry.Requests).Path);
    }
}
