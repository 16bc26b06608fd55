using System.CommandLine;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Templates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Cli.Create;

/// <summary><c>gitopskafka create</c> writes and edits the manifests of topics and users.</summary>
internal static class CreateCommand
{
    private const string ExitCodes = """
        0  The file was written, or needed no change
        1  The manifest violates a rule, the grant or a policy, so nothing was written
        2  Invalid usage, or a file could not be read or edited
        """;

    private const string Overview = """
        # Add a topic, and a user that writes to it
        gitopskafka create topic shop.orders -n shop --cluster streaming/shared --partitions 6
        gitopskafka create user shop-web --role producer --topic shop.orders
        """;

    public static Command Create(CliServices services) =>
        new DocumentedCommand(
            new("create", "Write or edit the manifest of a topic, a user or its access.", Overview, ExitCodes)
        )
        {
            CreateTopic(services),
            CreateUser(services),
            CreateAccess(services),
        };

    private static DocumentedCommand CreateTopic(CliServices services)
    {
        const string Examples = """
            # Add a topic to the namespace of a team
            gitopskafka create topic shop.orders -n shop --cluster streaming/shared --partitions 6 --label owner=shop

            # Change the retention in the existing manifest
            gitopskafka create topic shop.orders --retention 14d
            """;
        var command = new DocumentedCommand(
            new("topic", "Write the manifest of a topic, or change the given values in it.", Examples, ExitCodes)
        );
        var name = command.AddArgument("NAME", "The name of the topic in Kafka.");
        var partitions = command.AddOption<int?>("--partitions", "The number of partitions.", "N");
        var factor = command.AddOption<int?>("--replication-factor", "The number of replicas.", "N");
        var retention = command.AddText("--retention", "The value of retention.ms, such as 7d.", "DURATION");
        var retentionBytes = command.AddText(
            "--retention-bytes",
            "The value of retention.bytes, such as 10Gi.",
            "SIZE"
        );
        var config = ManifestOptions.AddRepeated(
            command,
            "--config",
            "Topic configuration. Milliseconds and bytes can have a unit.",
            "KEY=VALUE"
        );
        var common = new ManifestOptions(command, services);
        command.SetAction(
            (_, cancellationToken) =>
            {
                var settings = new TopicSettings();
                settings.AddConfig(config.Name, ManifestOptions.ReadPairs(config));
                settings.AddRetention(retention.Name, retention.Value);
                settings.AddRetentionBytes(retentionBytes.Name, retentionBytes.Value);
                if (settings.Errors is [var error, ..])
                    throw new CommandException(error);

                var topic = new TopicTemplate(name.Value)
                {
                    Partitions = partitions.Value,
                    ReplicationFactor = factor.Value,
                    Config = settings.Config,
                };
                var edit = new ManifestEdit(KafkaTopic.KindName, topic.Name, topic.ToManifest, (_, _) =>
                    new(topic.ToSpec(), [])
                );
                return new CreateHandler(services, common.Read()).RunAsync(edit, cancellationToken);
            }
        );
        return command;
    }

    private static DocumentedCommand CreateUser(CliServices services)
    {
        const string Examples = """
            # Add a user without ACLs
            gitopskafka create user shop-web --label owner=shop

            # Add a user with a client certificate that writes a topic
            gitopskafka create user shop-web --authentication mtls --role producer --topic shop.orders
            """;
        var command = new DocumentedCommand(
            new("user", "Write the manifest of a user, or add a role to it.", Examples, ExitCodes)
        );
        var name = command.AddArgument("NAME", "The name of the user in Kafka.");
        var authentication = command
            .AddOption<string?>(
                "--authentication",
                "The type of credential. Defaults to a type that a listener of the cluster accepts.",
                "scram-sha-512|mtls"
            )
            .AcceptOnlyFromAmong("scram-sha-512", "mtls");
        var role = new RoleOptions(command);
        var common = new ManifestOptions(command, services);
        command.SetAction(
            (_, cancellationToken) =>
            {
                var type = authentication.Value;
                var user = new UserTemplate(name.Value)
                {
                    Authentication =
                        type is null ? null
                        : type == "mtls" ? ListenerAuthenticationType.Mtls
                        : ListenerAuthenticationType.ScramSha512,
                    Access = role.Read(),
                };
                var edit = new ManifestEdit(KafkaUser.KindName, user.Name, user.ToManifest, (existing, cluster) =>
                    PatchUser(existing, cluster, user.Access, type)
                );
                return new CreateHandler(services, common.Read()).RunAsync(edit, cancellationToken);
            }
        );
        return command;
    }

    private static DocumentedCommand CreateAccess(CliServices services)
    {
        const string Examples = """
            # Let a user consume a topic
            gitopskafka create access shop-web --role consumer --topic shop.orders --group shop.web

            # Let a user run a Kafka Streams application
            gitopskafka create access shop-sums --role streams --group shop.sums --topic shop.in --output-topic shop.out
            """;
        var command = new DocumentedCommand(
            new("access", "Add the ACLs of a role to the manifest of a user.", Examples, ExitCodes)
        );
        var name = command.AddArgument("USER", "The name of a user whose manifest exists.");
        var role = new RoleOptions(command);
        var common = new ManifestOptions(command, services);
        command.SetAction(
            (_, cancellationToken) =>
            {
                var access = role.Read()
                    ?? throw new CommandException("--role is required: producer, consumer or streams");
                var edit = new ManifestEdit(KafkaUser.KindName, name.Value, null, (existing, cluster) =>
                    PatchUser(existing, cluster, access, null)
                );
                return new CreateHandler(services, common.Read()).RunAsync(edit, cancellationToken);
            }
        );
        return command;
    }

    private static Draft<JsonObject> PatchUser(
        Resource existing,
        Resource? cluster,
        AccessTemplate? access,
        string? authentication
    )
    {
        var spec = new JsonObject();
        if (authentication is not null)
            spec["authentication"] = new JsonObject { ["type"] = authentication };

        var acls = access?.ToAcls((KafkaUser)existing, cluster);
        if (acls is not null)
            spec["acls"] = acls.Json;
        return new(spec, acls?.Notes ?? []);
    }
}

/// <summary>What one <c>create</c> command does to a new or to an existing manifest.</summary>
/// <param name="Name">The name in Kafka.</param>
/// <param name="Create">Returns a new manifest; null if the manifest must exist.</param>
/// <param name="Patch">
/// Takes the existing resource and its cluster, and returns the fields to merge into its spec.
/// </param>
internal sealed record ManifestEdit(
    string Kind,
    string Name,
    Func<DraftTarget, Draft<JsonObject>>? Create,
    Func<Resource, Resource?, Draft<JsonObject>> Patch
)
{
    /// <summary>Returns whether a resource has this kind and this name in Kafka.</summary>
    public bool Names(Resource resource) =>
        resource.Kind == Kind && ((resource as KafkaTopic)?.TopicName ?? (resource as KafkaUser)?.UserName) == Name;
}
