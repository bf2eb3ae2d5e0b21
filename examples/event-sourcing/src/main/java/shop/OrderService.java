package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Takes orders. Its only memory is the topic of their events. */
@SpringBootApplication
public class OrderService {

    static final String EVENTS = "order-events";

    public static void main(String[] arguments) {
        SpringApplication.run(OrderService.class, arguments);
    }
}
