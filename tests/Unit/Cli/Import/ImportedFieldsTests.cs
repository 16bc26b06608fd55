using GitOpsKafka.Cli.Import;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Unit.Cli.Import;

public sealed class ImportedFieldsTests
{
    /// <summary>Add a new field to <see cref="ImportedFields"/> if an import determines it, and here if not.</summary>
    [Theory]
    [InlineData(
        "ExternalKafkaCluster",
        "allowDataLoss allowDeletion clusterId lockoutCheck monitoring ownership policies principal provider tenants "
            + "undeclaredChanges"
    )]
    [InlineData("ExternalKafkaConnect", "allowDeletion ownership tenants undeclaredChanges")]
    [InlineData("ExternalSchemaRegistry", "allowDeletion ownership policies tenants undeclaredChanges")]
    [InlineData("KafkaTopic", "deletionPolicy deletionProtection exceptions")]
    [InlineData("KafkaUser", "authentication deletionProtection exceptions secret userName")]
    [InlineData("Schema", "deletionProtection exceptions mode naming")]
    [InlineData("KafkaConnector", "autoRestart deletionProtection offsets")]
    [InlineData(
        "KafkaCluster",
        "allowDataLoss deletionProtection driftDetection exceptions image isolateInternalPrincipals monitoring "
            + "pluginImages policies profile rebalance retiredBrokers rolling selfHealing tenants upgrade zookeeper"
    )]
    [InlineData(
        "KafkaConnect",
        "deletionProtection driftDetection image pluginImages plugins restApi schemaRegistryRef"
    )]
    [InlineData("KafkaMirror", "deletionProtection")]
    [InlineData(
        "RestProxy",
        "authentication config deletionProtection driftDetection expose formats image maxRequestBytes metrics "
            + "schemaRegistryRef"
    )]
    public void Each_field_is_either_imported_or_kept(string kind, string kept)
    {
        var spec = Assert.IsType<SchemaNode.Object>(KindSchema.Of(ResourceKinds.Get(kind)).Spec);
        var fields = spec.Properties.Select(property => property.Name);

        Assert.Equal(
            fields.Order(StringComparer.Ordinal),
            ImportedFields.Of(kind).Concat(kept.Split(' ')).Order(StringComparer.Ordinal)
        );
    }
}
