using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Usage;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Queries.Audit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Cli;

/// <summary>
/// Provides the real console, Kubernetes and Kafka clients to the commands. No connection is opened until a command
/// needs it.
/// </summary>
internal static class LiveServices
{
    public static CliServices Create() =>
        new()
        {
            Console = CliConsole.OfProcess(),
            ProgramName = ProgramCommand.NameOf(Environment.ProcessPath),
            OpenInput = Console.OpenStandardInput,
            WorkingDirectory = Directory.GetCurrentDirectory(),
            Environment = Environment.GetEnvironmentVariable,
            VariableNames = () => Environment.GetEnvironmentVariables().Keys.Cast<string>(),
            BrokerDirectory = Path.Combine(
                Environment.GetFolderPath(
                    Environment.SpecialFolder.LocalApplicationData,
                    Environment.SpecialFolderOption.DoNotVerify
                ),
                "gitopskafka",
                "brokers"
            ),
            Time = TimeProvider.System,
            Kubernetes = Kubernetes,
            Kafka = Kafka,
            Forwarder = (kubernetes, mode) =>
                PortForwarder.Create(() => (KubernetesHttpApi)kubernetes(), mode, NullLogger.Instance),
            AuditLog = target => new KafkaAuditLogSource(
                new AuditLogReader(OptionsOf(target), NullLogger<AuditLogReader>.Instance),
                target
            ),
        };

    private static KubernetesAccess Kubernetes(KubernetesTarget target)
    {
        var options = new KubernetesApiOptions { Kubeconfig = target.Kubeconfig, Context = target.Context };
        var api = new KubernetesHttpApi(Options.Create(options), TimeProvider.System, new Random());
        return new KubernetesAccess(api, () => api.DefaultNamespace) { Diagnostics = api.Diagnostics };
    }

    public static IConnectApiProvider Connects(IKubernetesApi kubernetes, ServerRoutes routes) =>
        (IConnectApiProvider?)DemoClient.Find(kubernetes)
        ?? new ConnectApis(OptionsOf(routes.Addresses), routes.Forwarder, ExternalServices(kubernetes, routes));

    private static ExternalServiceClients ExternalServices(IKubernetesApi kubernetes, ServerRoutes routes) =>
        new(kubernetes, OptionsOf(routes.Addresses), TimeProvider.System, forwarder: routes.Forwarder);

    private static RetryingKafkaAdmins Kafka(IKubernetesApi kubernetes, ServerRoutes routes)
    {
        var time = TimeProvider.System;
        if (DemoClient.Find(kubernetes) is { } demo)
            return new(demo, time);
        return new(
            new KafkaAdmins(
                kubernetes,
                OptionsOf(routes.Addresses),
                time,
                routes.Forwarder,
                ExternalServices(kubernetes, routes)
            ),
            time
        );
    }

    private static IOptions<KafkaAdminOptions> OptionsOf(IReadOnlyDictionary<string, string> bootstrap)
    {
        var options = new KafkaAdminOptions();
        foreach (var (key, servers) in bootstrap)
        {
            options.Bootstrap[key] = servers;
            if (ServerAddressOption.IsUrl(servers))
                options.Registries[key] = servers;
        }

        return Options.Create(options);
    }

    private static BusOptions OptionsOf(EventTopicTarget target) =>
        new()
        {
            BootstrapServers = target.Bootstrap,
            Topic = target.Topic,
            Kafka = new Dictionary<string, string>(target.ClientProperties),
            CreateTopic = false,
            Forwarder = target.Forwarder,
        };
}
