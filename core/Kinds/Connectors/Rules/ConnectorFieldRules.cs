using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>CT-01, CT-02, CT-09, CT-11, CT-13 and CT-14: validates the spec fields of a KafkaConnector.</summary>
internal static class ConnectorFieldRules
{
    private const int MaxRecommendedTasks = 100;

    private const string ClassRequired = "specify the Java class of the connector";

    private const string AtLeastOne = "must be at least 1";

    private const string Immutable = "is immutable; create a new KafkaConnector";

    /// <summary>Maps configuration keys to the <c>spec</c> fields that set them.</summary>
    private static readonly (string Setting, string Field)[] SpecFields =
    [
        ("connector.class", "class"),
        ("name", "connectorName"),
        ("tasks.max", "tasksMax"),
    ];

    internal static readonly ResourceIndex<KafkaConnector> ByConnectorName = new(connector => connector.ConnectorName);

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
                "CT-01",
                Severity.Deny,
                "spec.class is set, and spec.config does not repeat a spec field",
                "Connect cannot create a connector without a class. "
                    + "The keys connector.class, name and tasks.max would conflict with their spec fields.",
                CheckClassAndReservedKeys
            )
            .InPolicy([
                new CelConstraint("spec.class", "self.spec.class.trim() != ''", FieldErrorType.Required, ClassRequired),
                .. SpecFields.Select(entry => ForbidConfigKey(entry.Setting, entry.Field)),
            ]),
        Rule.State<KafkaConnector>(
                "CT-02",
                Severity.Deny,
                "tasksMax is at least 1",
                "A connector without tasks copies no records. "
                    + "More than 100 tasks cause a warning, because they slow down every rebalance of the "
                    + "Connect workers.",
                CheckTasksMax
            )
            .InSchema(new CelConstraint("spec.tasksMax", "self >= 1", FieldErrorType.Invalid, AtLeastOne)),
        Rule.Transition<KafkaConnector>(
                "CT-09",
                Severity.Deny,
                "connectRef and the connector name are immutable",
                "Offsets belong to a Connect cluster and a connector name. "
                    + "The new connector would start from the beginning while the old one kept running.",
                CheckIdentityUnchanged
            )
            .InSchema(
                new CelConstraint(
                    "spec.connectRef",
                    $"self.name == oldSelf.name && {ReferenceRules.SameKindExpression(KafkaConnect.KindName)} && "
                        + ReferenceRules.SameNamespaceExpression,
                    FieldErrorType.Forbidden,
                    Immutable
                ),
                ImmutableNameRule.Constraint("connectorName", Immutable)
            ),
        Rule.State<KafkaConnector>(
            "CT-11",
            Severity.Deny,
            "Only one KafkaConnector manages each connector",
            "Two resources would keep overwriting each other's configuration, and the tasks would restart each time.",
            CheckNameIsUnique
        ),
        Rule.State<KafkaConnector>(
            "CT-13",
            Severity.Deny,
            "A preserved key has no value in the manifest",
            "The key cannot both keep the value in Kafka Connect and get the value of the manifest.",
            CheckPreservedKeys
        ),
        Rule.State<KafkaConnector>(
            "CT-14",
            Severity.Warn,
            "The connector name can be part of a URL",
            "Kafka Connect 4 creates a connector whose name has a slash, a percent sign or a backslash, "
                + "but rejects every request to change or delete it.",
            CheckNameFitsUrl
        ),
    ];

    private static FieldPath ConnectorNamePath => FieldPath.Spec.Field("connectorName");

    private static IEnumerable<Finding> CheckClassAndReservedKeys(KafkaConnector connector, RuleInput input)
    {
        if (string.IsNullOrWhiteSpace(connector.Spec.Class))
            yield return Finding.Required(FieldPath.Spec.Field("class"), ClassRequired);
        foreach (var (setting, field) in SpecFields.Where(entry => connector.Spec.Config.ContainsKey(entry.Setting)))
            yield return Finding.Forbidden(Settings.Path(setting), $"use spec.{field}");
    }

    private static IEnumerable<Finding> CheckPreservedKeys(KafkaConnector connector, RuleInput input)
    {
        foreach (var (index, key) in (connector.Spec.PreservedConfig ?? []).Index())
        {
            var path = FieldPath.Spec.Field("preservedConfig").Index(index);
            if (string.IsNullOrWhiteSpace(key))
                yield return Finding.Required(path, "name a configuration key");
            else if (key.Contains('='))
                yield return Finding
                    .InvalidWithoutValue(path, "must be only a key; remove the value")
                    .WithHiddenValue(key);
            else if (connector.Spec.Config.ContainsKey(key))
                yield return Finding.Invalid(
                    path,
                    Print.Value(key),
                    "is also in spec.config; remove it from one of them"
                );
            else if (SpecFields.Any(entry => entry.Setting == key))
                yield return Finding.Invalid(
                    path,
                    Print.Value(key),
                    "is always set from a field of the spec; remove it"
                );
        }
    }

    private static IEnumerable<Finding> CheckNameFitsUrl(KafkaConnector connector, RuleInput input)
    {
        var name = connector.ConnectorName;
        if (name is "." or ".." || name.AsSpan().ContainsAny('/', '%', '\\'))
            yield return Finding.Remark(
                ConnectorNamePath,
                $"Kafka Connect 4 cannot change or delete a connector named {Print.Value(name)}; "
                    + "choose a name without /, % and \\ that is not . or .."
            );
    }

    private static CelConstraint ForbidConfigKey(string setting, string field) =>
        new(
            $"{Settings.Path(setting)}",
            $"!has(self.spec.config) || !('{setting}' in self.spec.config)",
            FieldErrorType.Forbidden,
            $"use spec.{field}"
        );

    private static IEnumerable<Finding> CheckTasksMax(KafkaConnector connector, RuleInput input)
    {
        var path = FieldPath.Spec.Field("tasksMax");
        if (connector.Spec.TasksMax < 1)
            yield return Finding.Invalid(path, connector.Spec.TasksMax, AtLeastOne);
        else if (connector.Spec.TasksMax > MaxRecommendedTasks)
            yield return Finding
                .Remark(
                    path,
                    $"tasksMax {connector.Spec.TasksMax} exceeds the recommended maximum of "
                        + $"{MaxRecommendedTasks} per connector"
                )
                .AsWarning();
    }

    private static IEnumerable<Finding> CheckIdentityUnchanged(
        KafkaConnector old,
        KafkaConnector connector,
        RuleInput input
    )
    {
        if (!old.HasSameParentAs(connector) || old.Spec.ConnectRef.Namespace != connector.Spec.ConnectRef.Namespace)
            yield return Finding.Forbidden(FieldPath.Spec.Field("connectRef"), Immutable);
        if (old.ConnectorName != connector.ConnectorName)
            yield return Finding.Forbidden(ConnectorNamePath, Immutable);
    }

    private static IEnumerable<Finding> CheckNameIsUnique(KafkaConnector connector, RuleInput input) =>
        input
            .Related.ActiveSiblings(connector, ByConnectorName)
            .Select(other =>
                Finding.Duplicate(
                    connector.Spec.ConnectorName is null ? FieldPath.Name : ConnectorNamePath,
                    Print.Value(connector.ConnectorName),
                    $"used by KafkaConnector {other.Metadata.Namespace}/{other.Metadata.Name}"
                )
            );
}
