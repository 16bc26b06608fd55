using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for the configuration and the record formats of Karapace.</summary>
internal static class KarapaceConfigCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Warns(
            "RP-130",
            Create(Partners.With(spec => spec with { Formats = [RecordFormat.Json] })),
            "spec.formats: does not restrict clients, who can also use binary; list them or remove the field",
            Create(Partners.With(spec => spec with { Formats = [RecordFormat.Json, RecordFormat.Binary] }))
        ),
        Warns(
            "RP-131",
            Create(Registry("log.level", "INFO")),
            "spec.config[log.level]: Karapace 6.2 ignores this unknown key; did you mean \"log_level\"?",
            Create(Registry("LOG_LEVEL", "info"))
        ),
        Warns(
            "RP-131",
            Create(Registry("kafkastore.topic", "schemas")),
            "spec.config[kafkastore.topic]: Karapace 6.2 ignores this unknown key; "
                + "remove it unless your image supports it",
            Create(Registry("sentry__environment", "production"))
        ),
        Denies(
            "RP-131",
            Create(Registry("log_level", "WARN")),
            "spec.config[log_level]: Invalid value: \"WARN\": must be one of DEBUG, INFO, WARNING, ERROR, CRITICAL",
            Create(Partners.With(spec => spec with { Config = Config(("log_level", "WARN")) }))
        ),
        Denies(
            "RP-131",
            Create(Registry("metadata_max_age_ms", "10s")),
            "spec.config[metadata_max_age_ms]: Invalid value: \"10s\": must be an integer",
            Create(Registry("metadata_max_age_ms", "10_000"))
        ),
        Denies(
            "RP-131",
            Create(Registry("master_eligibility", "never")),
            "spec.config[master_eligibility]: Invalid value: \"never\": must be true or false",
            Create(Registry("master_eligibility", "No"))
        ),
        Denies(
            "RP-131",
            Create(Registry("tags", "app=shop")),
            "spec.config[tags]: Invalid value: must be a JSON object in a string",
            Create(Registry("tags", """{"app":"shop"}"""))
        ),
        Denies(
            "RP-131",
            Create(Registry("sasl_oauthbearer_method_roles__get", "reader")),
            "spec.config[sasl_oauthbearer_method_roles__get]: Invalid value: \"reader\": "
                + "must be a JSON list in a string",
            Create(Registry("sasl_oauthbearer_method_roles__get", """["reader"]"""))
        ),
        Denies(
            "RP-131",
            Create(Registry("sasl_oauthbearer_enforce_azp", "true")),
            "spec.config[sasl_oauthbearer_client_id]: Required value: sasl_oauthbearer_enforce_azp is true",
            Create(Registry("sasl_oauthbearer_enforce_azp", "false"))
        ),
        Denies(
            "RP-131",
            Create(Producer("acks", "2")),
            "spec.producer.config[acks]: Invalid value: \"2\": must be one of all, -1, 0, 1",
            Create(Producer("acks", "1"))
        ),
        Denies(
            "RP-131",
            Create(Producer("max.request.size", "999")),
            "spec.producer.config[max.request.size]: Invalid value: \"999\": "
                + "must be an integer from 1000 to 1000000000",
            Create(Producer("max.request.size", "1000"))
        ),
        Denies(
            "RP-131",
            Create(Consumer("session.timeout.ms", "3600001")),
            "spec.consumer.config[session.timeout.ms]: Invalid value: \"3600001\": "
                + "must be an integer from 1 to 3600000",
            Create(Consumer("session.timeout.ms", "3600000"))
        ),
    ];

    private static SchemaRegistry Registry(string key, string value) =>
        Shop.With(spec => spec with { Config = Config((key, value)) });

    private static RestProxy Producer(string key, string value) =>
        Partners.With(spec => spec with { Producer = new ProxyProducer { Config = Config((key, value)) } });

    private static RestProxy Consumer(string key, string value) =>
        Partners.With(spec => spec with { Consumer = new ProxyConsumer { Config = Config((key, value)) } });
}
