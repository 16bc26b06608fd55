using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>Checks the connectors of a tenant against the grant of their Connect cluster. Pure.</summary>
internal static partial class TenantConnectorRules
{
    /// <summary>The Connect workers resolve a reference with their own access, whichever connector has it.</summary>
    public static IEnumerable<Finding> CheckReferences(KafkaConnector connector, TenantGrant grant)
    {
        var prefixes = (ServiceTenants.FindTenant(connector, grant) as ConnectTenant)?.ReferencePrefixes;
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

    /// <summary>Matches what Connect resolves. Source: <c>DEFAULT_PATTERN</c> in Kafka's ConfigTransformer.</summary>
    [GeneratedRegex(@"\$\{(?<body>[^}:]*:[^}]*)\}", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Reference();
}
