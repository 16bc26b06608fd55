using Confluent.SchemaRegistry;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using SchemaType = Confluent.SchemaRegistry.SchemaType;

namespace GitOpsKafka.Tests.Unit.Libraries;

/// <summary>
/// Reproduces the behavior of Confluent.SchemaRegistry that decision 0037 cites. Revisit that decision if a test fails
/// after an upgrade.
/// </summary>
public sealed class ConfluentRegistryClientTests
{
    [Fact]
    public async Task Library_repeats_a_write_at_the_address_of_a_redirect()
    {
        await using var otherServer = await ApiServerFake.StartAsync((200, """{"compatibility":"NONE"}"""));
        await using var registry = await ApiServerFake.StartRedirectingAsync(
            new Uri(new Uri(otherServer.Address), "/moved").ToString()
        );
        using var client = new CachedSchemaRegistryClient(new SchemaRegistryConfig { Url = registry.Address });

        await client.UpdateCompatibilityAsync(Confluent.SchemaRegistry.Compatibility.None, "orders-value");

        Assert.Equal("/moved", Assert.Single(otherServer.Requests).Path);
    }

    [Fact]
    public async Task Library_does_not_send_a_second_registration()
    {
        await using var registry = await ApiServerFake.StartAsync((200, """{"id":7}"""));
        using var client = new CachedSchemaRegistryClient(new SchemaRegistryConfig { Url = registry.Address });

        await client.RegisterSchemaAsync("orders-value", new Schema("\"int\"", SchemaType.Avro));
        await client.RegisterSchemaAsync("orders-value", new Schema("\"int\"", SchemaType.Avro));

        Assert.Single(registry.Requests);
    }

    [Fact]
    public void Library_takes_no_HTTP_handler_or_cancellation_token()
    {
        Type[] clients = [typeof(CachedSchemaRegistryClient), typeof(RestService)];
        var parameters = clients
            .SelectMany(client => client.GetMembers().OfType<System.Reflection.MethodBase>())
            .SelectMany(method => method.GetParameters())
            .Select(parameter => parameter.ParameterType);

        Assert.Empty(parameters.Intersect([typeof(HttpMessageHandler), typeof(HttpClient), typeof(CancellationToken)]));
    }
}
