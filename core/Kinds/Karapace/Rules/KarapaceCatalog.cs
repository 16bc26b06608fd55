using System.Collections.Frozen;
using static GitOpsKafka.Core.Kinds.Karapace.Rules.KarapaceValueType;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>
/// The configuration keys of Karapace and their types. A double underscore separates the parts of a nested key.
/// Source: https://github.com/Aiven-Open/karapace/blob/6.2.0/src/karapace/core/config.py. The ranges of client
/// settings are those of librdkafka: https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md.
/// </summary>
internal static class KarapaceCatalog
{
    public const string Version = "6.2";

    /// <summary>The registry also passes its log level to uvicorn, which accepts fewer names than Python.</summary>
    private static readonly KarapaceValueType RegistryLogLevel = AnyCaseOf(
        "DEBUG",
        "INFO",
        "WARNING",
        "ERROR",
        "CRITICAL"
    );

    private static readonly (KarapaceValueType Type, string Keys)[] Groups =
    [
        (
            Text,
            """
            access_log_class advertised_hostname advertised_protocol bootstrap_uri client_id compatibility group_id host
            log_format log_handler protobuf_runtime_directory registry_authfile registry_ca registry_host
            registry_password registry_scheme registry_user rest_base_uri sasl_bootstrap_uri sasl_mechanism
            sasl_oauth_token sasl_oauth_token_provider_class sasl_oauthbearer_client_id
            sasl_oauthbearer_expected_audience sasl_oauthbearer_expected_issuer sasl_oauthbearer_jwks_endpoint_url
            sasl_oauthbearer_roles_claim_path sasl_oauthbearer_sub_claim_name sasl_plain_password sasl_plain_username
            security_protocol server_tls_cafile server_tls_certfile server_tls_keyfile ssl_cafile ssl_certfile
            ssl_ciphers ssl_crlfile ssl_keyfile ssl_password statsd_host tags__app telemetry__otel_endpoint_url
            telemetry__resource_service_instance_id telemetry__resource_service_name
            telemetry__resource_telemetry_sdk_language telemetry__resource_telemetry_sdk_name
            telemetry__resource_telemetry_sdk_version topic_name
            """
        ),
        (
            Integer,
            """
            admin_metadata_max_age advertised_port connections_max_idle_ms consumer_idle_disconnect_timeout
            consumer_request_max_bytes consumer_request_timeout_ms fetch_min_bytes http_request_max_size
            metadata_max_age_ms port producer_count registry_port replication_factor
            schema_registry_client_cache_maxsize statsd_port telemetry__metrics_export_interval_milliseconds
            waiting_time_before_acting_as_master_ms
            """
        ),
        (
            KarapaceValueType.Boolean,
            """
            access_logs_debug consumer_enable_auto_commit force_key_correction kafka_retriable_errors_silenced
            kafka_schema_reader_strict_mode karapace_registry karapace_rest master_eligibility name_strategy_validation
            rest_authorization sasl_oauthbearer_allow_insecure_jwks sasl_oauthbearer_authentication_enabled
            sasl_oauthbearer_authorization_enabled sasl_oauthbearer_enforce_azp
            sasl_oauthbearer_require_access_token_typ ssl_check_hostname use_protobuf_formatter
            """
        ),
        (KarapaceValueType.JsonObject, "sasl_oauthbearer_method_roles sentry tags telemetry"),
        (JsonList, "sasl_oauthbearer_skip_auth_paths"),
        (AnyCaseOf("DEBUG", "INFO", "WARNING", "WARN", "ERROR", "CRITICAL", "FATAL", "NOTSET"), "log_level"),
        (AnyCaseOf("lowest", "highest"), "master_election_strategy"),
        (OneOf("topic_name", "record_name", "topic_record_name"), "name_strategy"),
        (AnyCaseOf("all", "-1", "0", "1"), "producer_acks"),
        (AnyCaseOf("none", "gzip", "snappy", "lz4", "zstd"), "producer_compression_type"),
        (KarapaceValueType.Range(0, 900_000), "producer_linger_ms"),
        (KarapaceValueType.Range(1000, 1_000_000_000), "producer_max_request_size"),
        (KarapaceValueType.Range(0, int.MaxValue), "sasl_oauthbearer_leeway_seconds"),
        (OneOf("none", "optional", "required"), "server_tls_client_auth"),
        (KarapaceValueType.Range(1, 3_600_000), "session_timeout_ms"),
        (OneOf("OTLP", "CONSOLE", "NOOP"), "telemetry__otel_metrics_exporter telemetry__otel_traces_exporter"),
    ];

    private static readonly FrozenDictionary<string, KarapaceValueType> Types = Groups
        .SelectMany(group =>
            group
                .Keys.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Select(key => KeyValuePair.Create(key, group.Type))
        )
        .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>All keys, sorted.</summary>
    public static IEnumerable<string> Keys => Types.Keys.Order(StringComparer.Ordinal);

    /// <summary>Returns the type of a key in any letter case, or null when Karapace does not know the key.</summary>
    public static KarapaceValueType? Find(string key, bool isRegistry)
    {
        if (isRegistry && key.Equals("log_level", StringComparison.OrdinalIgnoreCase))
            return RegistryLogLevel;
        // The user chooses the keys of these two maps.
        if (key.StartsWith("sentry__", StringComparison.OrdinalIgnoreCase))
            return Text;
        if (key.StartsWith("sasl_oauthbearer_method_roles__", StringComparison.OrdinalIgnoreCase))
            return JsonList;
        return Types.GetValueOrDefault(key);
    }
}
