using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Ui.Login;

namespace GitOpsKafka.Ui.Hosting;

internal static class ConsoleSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-console",
            "serves the read-only console to users who sign in with OIDC",
            [
                new("--url", "Console:Url", "The URL at which users open the console. Required.", "URL"),
                new(
                    "--listen",
                    "Console:Listen",
                    "The address and port of the pages. Defaults to 0.0.0.0:8080.",
                    "ADDRESS:PORT"
                ),
                new(
                    "--health-port",
                    "Console:HealthPort",
                    "The port that serves /healthz, /readyz and /metrics over plain HTTP. Defaults to 8081.",
                    "PORT"
                ),
                new(
                    "--session-key-file",
                    "Console:SessionKeyFile",
                    "Path to the random key that protects the session cookies. Required.",
                    "FILE"
                ),
                new("--oidc-issuer-url", "Oidc:IssuerUrl", "The URL of the OIDC provider. Required.", "URL"),
                new("--oidc-client-id", "Oidc:ClientId", "The client id of the console. Required.", "ID"),
                new(
                    "--oidc-client-secret-file",
                    "Oidc:ClientSecretFile",
                    "Path to the client secret. If not set, the console is a public client.",
                    "FILE"
                ),
                new(
                    "--oidc-username-claim",
                    "Oidc:UsernameClaim",
                    "The claim with the user name. Defaults to sub.",
                    "CLAIM"
                ),
                new(
                    "--oidc-username-prefix",
                    "Oidc:UsernamePrefix",
                    "The prefix of user names, or - for none. Defaults to ISSUER_URL#, unless the claim is email.",
                    "PREFIX"
                ),
                new("--oidc-groups-claim", "Oidc:GroupsClaim", "The claim with the groups of a user.", "CLAIM"),
                new("--oidc-groups-prefix", "Oidc:GroupsPrefix", "The prefix of groups.", "PREFIX"),
                SharedSwitches.BootstrapServers,
                SharedSwitches.Topic.WithNote("Defaults to gitopskafka.changes."),
                SharedSwitches.SettingsDirectory,
                SharedSwitches.Kubeconfig,
                SharedSwitches.Context,
                SharedSwitches.Namespace,
            ]
        )
        {
            Common = ["--url", "--session-key-file", "--oidc-issuer-url", "--oidc-client-id"],
            Sections =
            [
                .. AdapterServices.CommonSections,
                (ConsoleOptions.Section, typeof(ConsoleOptions)),
                (OidcOptions.Section, typeof(OidcOptions)),
                ("Kafka", typeof(KafkaAdminOptions)),
            ],
        };
}
