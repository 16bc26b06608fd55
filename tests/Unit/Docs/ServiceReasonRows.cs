namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The rows of <see cref="ReasonsPage"/> for external registries and Connect clusters.</summary>
internal static class ServiceReasonRows
{
    public static readonly string[][] All =
    [
        [
            "AddressNotAllowed",
            "The host of the URL is link-local, or GitOpsKafka runs it for another namespace. The check does "
                + "not apply to the CLI, to port forwarding, or to a host that an HTTPS proxy resolves.",
            "Use the exposed address of the server.",
        ],
        [
            "ConnectorNotFound",
            "The connector does not exist, and the mode is `Observe`.",
            "Create the connector, or set `spec.mode` to `Manage`.",
        ],
        [
            "ObservedFailure",
            "A connector has failed while it differs from its manifest, and the mode is `Observe`.",
            "Read the error in Kafka Connect, and restart the connector there.",
        ],
        [
            "PreservedConfigMasked",
            "Kafka Connect returns a mask instead of a value that `spec.preservedConfig` must keep.",
            "Make the change in Kafka Connect, or move the keys to `spec.config` as config provider references.",
        ],
        [
            "PreservedConfigMissing",
            "The connector does not exist, so the keys in `spec.preservedConfig` have no values.",
            "Make the change in Kafka Connect, or move the keys to `spec.config` as config provider references.",
        ],
        [
            "Redirected",
            "The server responded with a redirect, which GitOpsKafka does not follow.",
            "Use the URL of the API itself.",
        ],
        [
            "SchemaNotRegistered",
            "The schema is not a version of its subject, because the mode is `Observe` or a client deleted it.",
            "Correct the manifest, or set `spec.mode` to `Manage`.",
        ],
        [
            "ServerUnreachable",
            "The name does not resolve, the server does not respond, or a gateway in front of it fails.",
            "Check the URL, firewalls and NetworkPolicies.",
        ],
        [
            "UndeclaredConfig",
            "An existing connector has configuration keys that the manifest omits.",
            "Add the keys to `spec.config` or `spec.preservedConfig`, or remove them in Kafka Connect.",
        ],
        [
            "UnexpectedResponse",
            "The response is not from a schema registry or from Kafka Connect.",
            "Correct the scheme and the path of the URL.",
        ],
    ];
}
