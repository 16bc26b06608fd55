using System.Text.RegularExpressions;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;
using GitOpsKafka.Platform.Tenancy;

namespace GitOpsKafka.Platform.Kinds.ExternalServices;

/// <summary>Checks the Schemas and connectors of a tenant against the grant of their external service. Pure.</summary>
internal static partial class ServiceTenants
{
    /// <param name="nameField">The field of the spec that overrides <c>metadata.name</c>.</param>
    public static IEnumerable<Finding> CheckName(Resource resource, string nameField, TenantGrant grant)
    {
        var name = ResourceKinds.Of(resource).GuardedNameOf(resource)!;
        var prefixes = FindTenant(resource, grant)?.Prefixes;
        if (!TenantGrant.Covers(prefixes, name))
        {
            yield return Finding.Invalid(
                name == resource.Metadata.Name ? FieldPath.Name : FieldPath.Spec.Field(nameField),
                Print.Value(name),
                TenantGrant.Requirement(prefixes, "prefixes")
            );
        }
    }

    /// <summary>The Connect workers resolve a reference with their own access, whichever connector has it.</summary>
    public static IEnumerable<Finding> CheckReferences(KafkaConnector connector, TenantGrant grant)
    {
        var prefixes = (FindTenant(connector, grant) as ConnectTenant)?.ReferencePrefixes;
        var requirement = $"a config provider reference {TenantGrant.Requirement(prefixes, "referencePrefixes")}";
        var values = connector
            .Spec.Config.Select(setting => (Path: Settings.Path(setting.Key), Text: setting.Value?.Text))
            .Append((Path: FieldPath.Spec.Field("class"), Text: connector.Spec.Class))
            .Append((Path: FieldPath.Spec.Field("connectorName"), Text: connector.Spec.ConnectorName));
        return from value in values
            where
                Reference()
                    .Matches(value.Text ?? "")
                    .Select(match => match.Groups["body"].Value)
                    .Any(body => !TenantGrant.Covers(prefixes, body) || body.Contains("..", StringComparison.Ordinal))
            select Finding.Forbidden(value.Path, $"{requirement}; it must not contain \"..\"");
    }

    private static ServiceTenant? FindTenant(Resource resource, TenantGrant grant) =>
        ((ExternalService)grant.Cluster).Tenants?.FirstOrDefault(tenant =>
            tenant?.Namespaces?.Contains(resource.Metadata.Namespace) == true
        );

    /// <summary>Matches what Connect resolves. Source: <c>DEFAULT_PATTERN</c> in Kafka's ConfigTransformer.</summary>
    [GeneratedRegex(@"\$\{(?<body>[^}:]*:[^}]*)\}", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Reference();
}
