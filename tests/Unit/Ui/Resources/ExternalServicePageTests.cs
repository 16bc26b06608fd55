namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class ExternalServicePageTests : ResourceConsole
{
    [Theory]
    [InlineData("ExternalSchemaRegistry", "Schema", "/schemas", "schemaRegistryRef", """ "schema": "\"string\"" """)]
    [InlineData("ExternalKafkaConnect", "KafkaConnector", "/connectors", "connectRef", """ "class": "TableSource" """)]
    public async Task Pages_show_a_service_and_the_resource_of_a_tenant(
        string kind,
        string dependent,
        string list,
        string reference,
        string spec
    )
    {
        var serviceUrl = $"/resources/{kind}/streaming/legacy";
        await ApplyAsync(
            $"{kind}/streaming/legacy",
            """ "connection": { "url": "https://127.0.0.1/api" }, "tenants": [{ "namespaces": ["shop"], "prefixes": ["shop-"] }] """
        );
        await ApplyAsync(
            $"{dependent}/shop/shop-feed",
            $$""" "{{reference}}": { "kind": "{{kind}}", "name": "legacy", "namespace": "streaming" }, {{spec}} """
        );

        Assert.Contains("https://127.0.0.1/api", await TextAtAsync(serviceUrl), StringComparison.Ordinal);
        Assert.Contains("legacy", await TextAtAsync($"/resources/{kind}"), StringComparison.Ordinal);
        Assert.Contains("shop-feed", await TextAtAsync(list), StringComparison.Ordinal);
        Assert.NotNull((await Host.GetPageAsync($"{list}/shop/shop-feed")).QuerySelector($"a[href='{serviceUrl}']"));
        Assert.NotNull((await Host.GetPageAsync("/")).QuerySelector("#clusters"));
    }

    private async Task<string> TextAtAsync(string url) => TextOf((await Host.GetPageAsync(url)).QuerySelector("main"));
}
