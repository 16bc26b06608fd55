using GitOpsKafka.Cli.Import;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Unit.Cli.Import;

/// <summary>A repeated import keeps the choice of who may call a proxy or Connect.</summary>
public sealed class RepeatedAccessImportTests
{
    private const string AnonymousProxy = "userRef: {name: bridge}, authentication: {type: none}";

    [Theory]
    [InlineData("RestProxy", AnonymousProxy, "tls: {secretName: tls}, authentication: {type: kafka}")]
    [InlineData(
        "RestProxy",
        AnonymousProxy,
        "userRef: {name: bridge}, tls: {secretName: tls, clientCertificates: required}"
    )]
    [InlineData("KafkaConnect", "restApi: {protection: networkPolicy}", "restApi: {protection: none}")]
    public void Edited_access_is_kept(string kind, string imported, string edited)
    {
        var merged = ManifestMerger.Merge(Manifest(kind, imported), Manifest(kind, edited));

        var fields = new JsonObject(
            merged
                .Spec.Where(field => field.Value is not null)
                .Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone()))
        );
        Assert.True(JsonNode.DeepEquals(Manifest(kind, edited).Spec, fields), $"{fields}");
    }

    private static ImportedManifest Manifest(string kind, string fields) =>
        new(kind, "streaming", "shop", YamlFiles.Parse($"{{clusterRef: {{name: orders}}, {fields}}}").AsObject());
}
