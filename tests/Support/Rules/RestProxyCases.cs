using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class RestProxyCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "RP-01",
            Create(Partners.With(spec => spec with { Port = 1023 })),
            "spec.port: Invalid value: 1023: must be between 1024 and 65535",
            Create(Partners.With(spec => spec with { Port = 1024 }))
        ),
        Denies(
            "RP-01",
            Create(Shop.With(spec => spec with { Port = 65_536 })),
            "spec.port: Invalid value: 65536: must be between 1024 and 65535",
            Create(Shop.With(spec => spec with { Port = 65_535 }))
        ),
        Denies(
            "RP-02",
            Create(Partners.With(spec => spec with { Tls = new ServerTls() })),
            "spec.tls.secretName: Required value",
            Create(Partners.With(spec => spec with { Tls = Tls }))
        ),
        Denies(
            "RP-02",
            Create(Partners.With(spec => spec with { Tls = Tls with { Key = "" } })),
            "spec.tls.key: Required value",
            Create(Partners.With(spec => spec with { Tls = Tls }))
        ),
        Denies(
            "RP-02",
            Create(
                Shop.With(spec => spec with { Tls = Tls with { ClientCertificates = ClientCertificateUse.Requested } })
            ),
            "spec.tls.clientAuthorities: Required value: must be set when clientCertificates is requested",
            Create(
                Shop.With(spec =>
                    spec with
                    {
                        Tls = Tls with
                        {
                            ClientCertificates = ClientCertificateUse.Requested,
                            ClientAuthorities = BasicAuthentication.Users,
                        },
                    }
                )
            )
        ),
        Denies(
            "RP-101",
            Create(Shop.With(spec => spec with { Authentication = new HttpAuthentication { AllowCleartext = true } })),
            "spec.authentication.users: Required value: must be set for authentication type basic",
            Create(Shop.With(spec => spec with { Authentication = BasicAuthentication }))
        ),
        Denies(
            "RP-105",
            Create(
                Shop.With(spec => spec with { Authentication = BasicAuthentication with { AllowCleartext = null } })
            ),
            "spec.authentication: Forbidden: would send the credentials without TLS; set spec.tls, or accept that with "
                + "allowCleartext: true",
            Create(Shop.With(spec => spec with { Authentication = BasicAuthentication }))
        ),
        Denies(
            "RP-105",
            Create(Partners.With(spec => spec with { Authentication = new() { Type = HttpAuthenticationType.Kafka } })),
            "spec.authentication: Forbidden: would send the credentials without TLS; set spec.tls, or accept that with "
                + "allowCleartext: true",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Authentication = new() { Type = HttpAuthenticationType.Kafka },
                        Tls = Tls,
                    }
                )
            )
        ),
        Denies(
            "RP-102",
            Create(Partners.With(spec => spec with { Config = Config(("registry_password", "hunter2")) })),
            "spec.config[registry_password]: Invalid value: must not contain a literal secret; "
                + "set KARAPACE_REGISTRY_PASSWORD with valueFrom in spec.template.extraEnv",
            Create(Partners.With(spec => spec with { Config = Config(("registry_user", "proxy")) }))
        ),
        Denies(
            "RP-03",
            Create(Partners.With(spec => spec with { Expose = LoadBalancerExposure, Tls = Tls })),
            "spec.expose: Forbidden: would expose the cluster without authentication; "
                + "set spec.authentication or require client certificates",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Expose = LoadBalancerExposure,
                        Tls = Tls with { ClientCertificates = ClientCertificateUse.Required },
                    }
                )
            )
        ),
        Warns(
            "RP-03",
            Create(
                Partners.With(spec => spec with { Expose = LoadBalancerExposure, Authentication = KafkaAuthentication })
            ),
            "spec.expose: sends passwords and records over the network in clear text; set spec.tls",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Expose = LoadBalancerExposure,
                        Authentication = KafkaAuthentication,
                        Tls = Tls,
                    }
                )
            )
        ),
        Denies(
            "RP-05",
            Create(Partners.With(spec => spec with { Consumer = new ProxyConsumer { IdleTimeout = "0m" } })),
            "spec.consumer.idleTimeout: Invalid value: \"0m\": must be longer than 0s",
            Create(Partners.With(spec => spec with { Consumer = new ProxyConsumer { IdleTimeout = "10s" } }))
        ),
        Denies(
            "RP-05",
            Create(Partners.With(spec => spec with { MaxRequestBytes = Quantity.Zero })),
            "spec.maxRequestBytes: Invalid value: \"0\": must be at least 1",
            Create(Partners.With(spec => spec with { MaxRequestBytes = Quantity.Parse("1") }))
        ),
        Warns(
            "RP-05",
            Create(Partners.With(spec => spec with { MaxRequestBytes = Quantity.Parse("1048589") }), Prod),
            "maxRequestBytes 1048589 exceeds message.max.bytes 1048588 of cluster \"prod\", so the brokers "
                + "reject larger records",
            Create(Partners.With(spec => spec with { MaxRequestBytes = Quantity.Parse("1048588") }), Prod)
        ),
        Warns(
            "RP-06",
            Create(Partners.With(spec => spec with { Replicas = 2 })),
            "consumer requests can reach the wrong one of 2 replicas; set spec.sessionAffinity to true",
            Create(Partners)
        ),
        Warns(
            "RP-06",
            Create(Partners.With(spec => spec with { Replicas = 3 })),
            "consumer requests can reach the wrong one of 3 replicas; set spec.sessionAffinity to true",
            Create(Partners.With(spec => spec with { Replicas = 3, SessionAffinity = true }))
        ),
        Denies(
            "RP-07",
            Create(Partners.With(spec => spec with { Formats = [RecordFormat.Json, RecordFormat.Avro] })),
            "spec.schemaRegistryRef: Required value: must be set for format \"avro\"",
            Create(Partners.With(spec => spec with { Formats = [RecordFormat.Json, RecordFormat.Binary] }))
        ),
        Denies(
            "RP-103",
            Create(Shop.With(spec => spec with { Authentication = KafkaAuthentication })),
            "spec.authentication.type: Invalid value: \"kafka\": must be basic, because a schema registry "
                + "has its own list of users",
            Create(Shop.With(spec => spec with { Authentication = BasicAuthentication }))
        ),
        Denies(
            "RP-103",
            Create(
                Shop.With(spec =>
                    spec with
                    {
                        Tls = Tls with
                        {
                            ClientCertificates = ClientCertificateUse.Required,
                            ClientAuthorities = BasicAuthentication.Users,
                        },
                    }
                )
            ),
            "spec.tls.clientCertificates: Invalid value: \"required\": "
                + "must be none or requested, because the pods could not connect to each other",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Tls = Tls with
                        {
                            ClientCertificates = ClientCertificateUse.Required,
                            ClientAuthorities = BasicAuthentication.Users,
                        },
                    }
                )
            )
        ),
        Denies(
            "RP-103",
            Create(Partners.With(spec => spec with { Authentication = BasicAuthentication })),
            "spec.authentication.type: Invalid value: \"basic\": must be kafka, because the clients of a "
                + "REST proxy authenticate as KafkaUsers",
            Create(Partners.With(spec => spec with { Authentication = KafkaAuthentication }))
        ),
        Denies(
            "RP-103",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Authentication = KafkaAuthentication,
                        UserRef = new ObjectRef { Name = "proxy" },
                    }
                )
            ),
            "spec.userRef: Forbidden: cannot be combined with spec.authentication, because clients use their "
                + "own credentials; remove it",
            Create(Partners.With(spec => spec with { UserRef = new ObjectRef { Name = "proxy" } }))
        ),
        Denies(
            "RP-103",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Producer = new ProxyProducer { Config = Config(("batch.size", "1")) },
                    }
                )
            ),
            "spec.producer.config[batch.size]: Forbidden: only acks, compression.type, linger.ms, "
                + "max.request.size can be set",
            Create(
                Partners.With(spec => spec with { Producer = new ProxyProducer { Config = Config(("acks", "all")) } })
            )
        ),
        Denies(
            "RP-103",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Consumer = new ProxyConsumer { Config = Config(("group.id", "partners")) },
                    }
                )
            ),
            "spec.consumer.config[group.id]: Forbidden: only enable.auto.commit, fetch.min.bytes, "
                + "session.timeout.ms can be set",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Consumer = new ProxyConsumer { Config = Config(("fetch.min.bytes", "1")) },
                    }
                )
            )
        ),
        Denies(
            "RP-104",
            Create(Shop.With(spec => spec with { Config = Config(("topic_name", "mine")) })),
            "spec.config[topic_name]: Forbidden: managed by GitOpsKafka; remove it",
            Create(Shop.With(spec => spec with { Config = Config(("log_level", "DEBUG")) }))
        ),
        Denies(
            "RP-104",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Config = Config(("registry_host", "example.com")),
                        SchemaRegistryRef = new ObjectRef { Name = "shop" },
                    }
                ),
                Shop
            ),
            "spec.config[registry_host]: Forbidden: managed by GitOpsKafka; remove it",
            Create(Partners.With(spec => spec with { Config = Config(("registry_host", "example.com")) }), Shop)
        ),
        Denies(
            "RP-104",
            Create(
                Partners.With(spec =>
                    spec with
                    {
                        Config = Config(("ssl_certfile", "/certs/tls.crt")),
                        UserRef = new ObjectRef { Name = "checkout" },
                    }
                ),
                UserCases.Checkout
            ),
            "spec.config[ssl_certfile]: Forbidden: managed by GitOpsKafka; remove it",
            Create(
                Partners.With(spec => spec with { Config = Config(("ssl_certfile", "/certs/tls.crt")) }),
                UserCases.Checkout
            )
        ),
        Denies(
            "RP-104",
            Create(Partners.With(spec => spec with { Template = TemplateWithVariable("KARAPACE_PORT") })),
            "spec.template.extraEnv[0].name: Forbidden: \"KARAPACE_PORT\" is already set by GitOpsKafka or "
                + "by spec.config; remove it",
            Create(Partners.With(spec => spec with { Template = TemplateWithVariable("TZ") }))
        ),
    ];

    private static HttpAuthentication KafkaAuthentication =>
        new() { Type = HttpAuthenticationType.Kafka, AllowCleartext = true };

    private static PodTemplate TemplateWithVariable(string variable) =>
        new() { ExtraEnv = [new EnvironmentVariable { Name = variable, Value = "80" }] };
}
